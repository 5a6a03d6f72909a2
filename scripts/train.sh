# What `starling train` does: a node of its own on loopback takes some calls, and what its JVM has learnt of them lies beside the jars from then
# on, for every node that starts there (docs/adr/0049-a-cache-made-where-it-is-used.md). Sourced by scripts/starling, POSIX sh.

TRAINING_START_SECONDS=120

end_training() {
    trap '' INT TERM HUP
    for child in $training; do
        kill -KILL "$child" 2>/dev/null || true
    done
    rm -rf "$work" "$cache.$$"
}

# Runs a program in the background and waits for it: a signal ends the wait, and end_training the program.
attend() {
    "$@" </dev/null >>"$work/output" 2>&1 &
    training="$training $!"
    wait $!
}

# Tells why there is no cache. Nothing else has changed.
give_up() {
    tail -n 20 "$work/output" "$work/log/sora.jsonl" >&2 2>/dev/null || true
    fail "$* (see above); nodes start as they did before"
}

train() {
    [ $# -eq 1 ] || fail "train $2: unknown argument (expected: none)"
    unset_settings
    find_java
    major=$(java_major "$JAVA_HOME" java)
    if [ "$major" -lt "$CACHE_JAVA" ]; then
        say "nothing to do: Java $major keeps nothing for the next start (expected: $CACHE_JAVA or newer, in JAVA_HOME); nodes start as they did before"
        exit 0
    fi
    lib=${jar%/*}
    # shellcheck disable=SC2153 # scripts/starling has it
    cache=$lib/$CACHE
    [ -w "$lib" ] || fail "$lib: permission denied (expected: root, or the user who installed it)"
    # Where memory runs out it is this that ends, and not a node in service.
    { echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null || true
    work=$(mktemp -d)
    training=
    trap end_training EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM HUP

    # An address and ports that no other node has, nor another training at the same time.
    address=127.83.$(($$ / 250 % 250)).$(($$ % 250 + 1))
    port=$((21000 + $$ % 2500 * 3))
    cat >"$work/sora.conf" <<EOF
node_name = training@$address
listen_address = $address
signaling_port = $port
api_port = $((port + 1))
turn_tcp_listen_port = $((port + 2))
log_dir = $work/log
data_dir = $work/data
archive_dir = $work/archive
max_connections = 100
data_channel_messaging = true
cluster = true
cluster_signaling_url = ws://$address:$port/signaling
cluster_api_url = http://$address:$((port + 1))/
cluster_secret = $(od -An -N32 -tx1 /dev/urandom | tr -d ' \n')
EOF
    # The operator's flags are for the node in service, and so are its priorities: root's would undo the `nice` that this was called with.
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
    say "Starting a node for training on $address (half a minute in all; other nodes on this machine go on)"
    : >"$work/output"
    STARLING_PID_FILE=$work/pid STARLING_JAVA_OPTS="-Xmx384m -XX:ThreadPriorityPolicy=0 -XX:AOTMode=record -XX:AOTConfiguration=$work/recorded" \
        sh "$scripts/starling" foreground --config "$work/sora.conf" </dev/null >>"$work/output" 2>&1 &
    node=$!
    training=$node
    tries=0
    until grep -q '^started: ' "$work/output"; do
        kill -0 "$node" 2>/dev/null || give_up 'the node did not start'
        tries=$((tries + 1))
        [ "$tries" -lt $((TRAINING_START_SECONDS * 5)) ] || give_up "the node did not start within $TRAINING_START_SECONDS s"
        sleep 0.2
    done

    say 'Letting calls through it'
    attend "$JAVA_HOME/bin/java" --add-opens=java.base/com.sun.crypto.provider=ALL-UNNAMED -XX:+UseSerialGC -Xmx256m -XX:-UsePerfData \
        -jar "$lib/load-${jar##*/api-}" train --node "training@$address" --url "ws://$address:$port/signaling" \
        --api "http://$address:$((port + 1))/" || give_up 'nobody got into the calls'
    kill -TERM "$node"
    wait "$node" || true

    say 'Writing down what it has learnt'
    # With the flags that nodes get beside the cache: a Java that does not know them leaves none. Cached adapters would be machine code for this CPU,
    # and an image runs on others.
    attend "$JAVA_HOME/bin/java" -XX:AOTMode=create "-XX:AOTConfiguration=$work/recorded" "-XX:AOTCache=$work/cache" \
        -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:-AOTAdapterCaching -XX:+UseParallelGC -Xmx384m -cp "$jar" ||
        give_up 'the JVM wrote nothing'
    # Whoever starts meanwhile finds all of the old one, of the new one, or nothing that fits.
    cp "$work/cache" "$cache.$$" || give_up "$lib has no room for it"
    chmod 644 "$cache.$$"
    rm -f "$cache.of"
    mv -f "$cache.$$" "$cache"
    cache_facts >"$cache.of"
    chmod 644 "$cache.of"
    say "Done: nodes started from now on use $cache, $(($(wc -c <"$cache") / 1000000)) MB"
}
