# What `starling demo` does: one node on loopback with the pages switched on, whose files go when it ends. Sourced by scripts/starling, POSIX sh.

DEMO_PORT=5080

demo_usage() {
    cat <<EOF
usage: starling demo [--port PORT]

Starts a node for a first call on this machine, and prints its URLs; the last line is \`ready\`. Ctrl-C stops it and deletes its files,
including recordings. It reads no configuration, listens only on 127.0.0.1, and does not use the default ports of a production node.

  --port PORT   the port of the call page (default: $DEMO_PORT). The next two ports are used for the HTTP API and for media over TCP
EOF
}

end_demo() {
    trap '' INT TERM HUP
    if [ -n "$node" ]; then
        kill -TERM "$node" 2>/dev/null || true
        wait "$node" 2>/dev/null || true
    fi
    rm -rf "$work"
}

demo() {
    shift
    port=$DEMO_PORT
    while [ $# -gt 0 ]; do
        case $1 in
            -h | --help)
                demo_usage
                exit 0
                ;;
            --port)
                port=${2:-}
                [ $# -lt 2 ] || shift
                ;;
            --port=*) port=${1#--port=} ;;
            *) fail "demo $1: unknown argument (expected: --port PORT)" ;;
        esac
        shift
    done
    case $port in
        [1-9][0-9][0-9][0-9] | [1-6][0-9][0-9][0-9][0-9]) [ "$port" -ge 1024 ] && [ "$port" -le 65533 ] ;;
        *) false ;;
    esac || fail "--port $port: not a port (expected: 1024 to 65533)"
    unset_settings
    find_java

    node=
    work=$(mktemp -d)
    trap end_demo EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM HUP
    cat >"$work/sora.conf" <<EOF
node_name = demo@127.0.0.1
listen_address = 127.0.0.1
signaling_port = $port
api_port = $((port + 1))
turn_tcp_listen_port = $((port + 2))
log_dir = $work/log
data_dir = $work/data
archive_dir = $work/archive
max_connections = 200
devtools = true
data_channel_messaging = true
e2ee_allowed = true
agents = true
EOF
    say 'Starting a node'
    : >"$work/output"
    # shellcheck disable=SC2154 # scripts/starling has it
    STARLING_PID_FILE=$work/pid "$scripts/starling" foreground --config "$work/sora.conf" </dev/null >>"$work/output" 2>&1 &
    node=$!
    until grep -q '^started: ' "$work/output"; do
        if ! kill -0 "$node" 2>/dev/null; then
            grep -v '^  \|^Starling ' "$work/output" | tail -n 20 >&2
            fail "the node did not start (see above; --port chooses other ports)"
        fi
        sleep 0.2
    done
    cat <<EOF

  a call, open it twice   http://127.0.0.1:$port/call/?channel=demo
  for engineers           http://127.0.0.1:$port/devtools/
  for operators           http://127.0.0.1:$((port + 1))/

Ctrl-C ends the node and removes its files, $work.
ready
EOF
    wait "$node"
}
