# The checks of `starling setup` on installation, name and ports. They change nothing. Sourced by setup.sh.

# Requires program $1 from Debian package $2.
check_program() {
    command -v "$1" >/dev/null 2>&1 || fail "$1: not installed (expected: apt install $2)"
}

check_installation() {
    [ "$config" = "$SERVICE_CONF" ] || fail "STARLING_CONF=$config: not the service's configuration (expected: $SERVICE_CONF)"
    [ "$(systemctl show -p LoadState --value starling 2>/dev/null)" = loaded ] ||
        fail 'systemd has no service starling (expected: the Debian package, or the archive as a service; see docs/installation.md)'
    variable=$(systemctl show -p Environment -p EnvironmentFiles starling | grep -Eo 'STARLING_[A-Z0-9_]+=|^EnvironmentFiles=/[^ ]*' |
        grep -Ev -m 1 '^STARLING_(PID_FILE|COMMAND|JAVA_OPTS|CONF)=') &&
        fail "the service has ${variable%=}, which setup does not read (expected: all settings in $SERVICE_CONF)"
    expect_config
    check_program ss iproute2
    check_program openssl openssl
    if od -An -tx1 "$config" | grep -q ' 00'; then
        fail "$config: cannot append to UTF-16 (expected: UTF-8; convert it with iconv)"
    fi
    [ -z "$(find -L "$config" -perm -004)" ] ||
        fail "$config: all users could read the API token (expected: chgrp starling $config && chmod 640 $config)"
    setting cluster false | grep -qix false ||
        fail 'cluster = true: the nodes of a cluster must share token and keys (expected: a single node; see docs/tutorial.md)'
}

# The arguments are variables that override settings.
# shellcheck disable=SC2120 # setup-certificate.sh passes them
check_settings() {
    output=$(env "STARLING_TURN_TLS_FQDN=$host" "$@" "$scripts/starling" check-config 2>&1) && return
    say "$output" | grep -v '^  ' >&2
    fail 'the node would not start (correct the problems above, and run setup again)'
}

# The name's addresses in database $1. DNS comes first, because /etc/hosts often maps the machine's name to a local address.
addresses_of_name() {
    { getent -s dns "$1" "$host." || getent "$1" "$host"; } | awk '$1 !~ /^::ffff:/ && !seen[$1]++ { print $1 }'
}

is_own_address() {
    [ -n "$(ip -o address show to "$1")" ]
}

check_name() {
    [ -z "$address" ] || require_setting ipv4_address "$address"
    address=$(setting ipv4_address "$address")
    primary=$(ip -o route get 240.0.0.1 2>/dev/null | sed -n 's/.* src \([^ ]*\).*/\1/p')
    expected="an A record with ${address:-the public address of this machine}"
    records=$(addresses_of_name ahostsv4)
    [ -n "$records" ] || fail "$host has no IPv4 address (expected: $expected; create it in DNS)"
    for record in $records; do
        case $record in
            "$address") ;;
            127.*) [ -n "$address" ] || fail "$host is $record on this machine (expected: its public address; give it with --address)" ;;
            *) is_own_address "$record" || fail "$host points to $record, but this machine is ${address:-${primary:-offline}}" \
                "(expected: $expected; correct it in DNS, or behind NAT add --address $record)" ;;
        esac
    done
    # The node advertises its primary address, which may be a private one.
    [ -n "$address" ] || say "$records" | grep -qxF -- "$primary" || add_setting ipv4_address "$record"
    # Browsers and CAs prefer IPv6.
    for record in $(addresses_of_name ahostsv6); do
        [ "$record" = "$(setting ipv6_address '')" ] || is_own_address "$record" ||
            fail "$host also points to $record (expected: an address of this machine; correct or remove the AAAA record)"
    done
}

# 0 if the service does not run.
service_pid() {
    systemctl show -p MainPID --value starling
}

service_listens() {
    ss -Hltnp "sport = :$port" | grep -q "pid=$(service_pid),"
}

# Requires that no other program than the service listens on TCP port $1. $2 is the remedy.
check_port() {
    listener=$(ss -Hltnp "sport = :$1" | grep -v -m 1 "pid=$(service_pid),") || return 0
    listener=$(say "$listener" | sed -n 's/.*(("\([^"]*\)",pid=\([0-9]*\).*/\1, process \2/p')
    fail "TCP port $1 is in use by ${listener:-another program} (expected: a free port; $2)"
}
