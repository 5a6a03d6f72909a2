# `scripts/release check`: runs the parts in parts.txt and records their results. Sourced, POSIX sh.

# A part that takes this many times its estimate is ended.
TIMEOUT_FACTOR=6
state=target/release-check
parts=$(grep '^[a-z]' package/release/parts.txt)
names=$(say "$parts" | cut -d ' ' -f 1)

# Sets minutes, requirements and command of part $1, and its last result, with the minutes it took and a note.
load_part() {
    read -r _ minutes requirements command <<EOF
$(say "$parts" | grep "^$1 ")
EOF
    checked=$sources result='not run' took=- note=
    [ ! -s "$state/$1.result" ] || IFS='|' read -r checked result took note <"$state/$1.result"
    [ "$checked" = "$sources" ] || note="$result at $checked" result=outdated
}

missing_requirements() {
    for requirement in $(say "$requirements" | tr , ' '); do
        case $requirement in
            -) ;;
            root) [ "$(id -u)" -eq 0 ] ;;
            \$*) [ -n "$(printenv "${requirement#?}")" ] ;;
            *) command -v "$requirement" >/dev/null ;;
        esac || printf ' %s' "$requirement"
    done
}

# The commit, followed by a checksum if there are uncommitted changes.
identify_sources() {
    git rev-parse --short=8 HEAD | tr -d '\n'
    [ -z "$(git status --porcelain)" ] ||
        { git diff --binary HEAD && git ls-files -z --others --exclude-standard | xargs -0 -r cksum; } | cksum | sed 's/^/+/; s/ .*//'
}

# Ends the running part, and gives its scripts a minute to remove their nodes and namespaces.
stop_part() {
    [ -n "$group" ] || return 0
    kill -s TERM -- "-$group" 2>/dev/null || true
    tries=0
    while [ "$tries" -lt 60 ] && kill -s 0 -- "-$group" 2>/dev/null; do
        tries=$((tries + 1))
        sleep 1
    done
    kill -s KILL -- "-$group" 2>/dev/null || true
    group=
}

run_part() {
    log=$state/$1.log
    say "$(date +%H:%M) $1, about $minutes min: $command"
    started=$(date +%s)
    checked=$(identify_sources)
    say "$checked|not run|-|not finished; see $log" >"$state/$1.result"
    # timeout starts a process group.
    timeout "$((minutes * TIMEOUT_FACTOR))m" sh -c "$command" </dev/null >"$log" 2>&1 9>&- &
    group=$!
    code=0
    wait "$group" || code=$?
    stop_part
    case $code in
        0) result=passed note=$(tail -n 1 "$log" | grep '^[0-9]* passed, ' || true) ;;
        124) result=FAILED note="timed out; see $log" ;;
        *) result=FAILED note="exit code $code; see $log" ;;
    esac
    say "$checked|$result|$((($(date +%s) - started + 30) / 60))|$note" >"$state/$1.result"
    say "      $result${note:+: $note}"
}

print_row() {
    printf '| %-15s | %-8s | %8s | %7s | %s |\n' "$@"
}

print_table() {
    remaining=0
    print_row part result estimate minutes note
    print_row --- --- ---: ---: ---
    for name in $names; do
        load_part "$name"
        if [ "$result" != passed ]; then
            remaining=$((remaining + minutes))
            missing=$(missing_requirements)
            [ -z "$missing" ] || note="${note:+$note; }needs$missing"
        fi
        print_row "$name" "$result" "$minutes" "$took" "$note"
    done
    printf '\nSources: %s. About %s minutes remain.\n' "$sources" "$remaining"
}

chosen='' list='' again='' group=''
for argument; do
    case $argument in
        --list) list=yes ;;
        --again) again=yes ;;
        *)
            say "$names" | grep -qxF -e "$argument" || fail "$argument: no such part (expected: --list, --again or one of $(say "$names" | xargs))"
            chosen="$chosen $argument"
            ;;
    esac
done
git rev-parse --quiet --verify HEAD >/dev/null || fail "$root has no git history (expected: a clone)"
sources=$(identify_sources)
if [ -n "$list" ]; then
    print_table
    exit 0
fi

mkdir -p "$state"
exec 9>"$state/lock"
flock -n 9 || fail "another check runs in $root (expected: one at a time; --list shows its progress)"
need jdk mvn npm
trap 'stop_part; print_table' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP
status=0
for name in ${chosen:-$names}; do
    load_part "$name"
    if [ "$result$again" != passed ] && [ -z "$(missing_requirements)" ]; then
        run_part "$name"
        load_part "$name"
    fi
    case $result in
        passed) ;;
        FAILED) status=1 ;;
        *) [ "$status" -eq 1 ] || status=3 ;;
    esac
done
exit "$status"
