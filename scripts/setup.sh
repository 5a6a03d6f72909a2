# `starling setup`: turns the installed service into a closed server with TLS under one name. Sourced by scripts/starling, POSIX sh.
# All checks come before the first change, and a later failure undoes the changes.
. "$scripts/setup-checks.sh"
. "$scripts/setup-certificate.sh"

SERVICE_CONF=/etc/starling/sora.conf

setup_usage() {
    cat <<EOF
usage: starling setup NAME [--address IP] [--dry-run] [--ca URL] [--email ADDRESS]
       starling setup NAME [--address IP] [--dry-run] --certificate FILE [--key FILE]

Sets up the systemd service for calls at https://NAME, with signaling and TURN on port 443. Run it as root.
It checks the name and the ports, gets a certificate with certbot, creates an API token and an invitation key,
appends the missing settings to $SERVICE_CONF, restarts the service, and prints invitation links.
It changes no existing setting. A repeated run restarts a running service only if it adds a setting.

By requesting a certificate you accept the CA's terms of service. The CA must reach TCP port 80.

  --address IP        the public IPv4 address, if this machine is behind NAT; or a private one, for a private network
  --ca URL            the CA's ACME directory (default: the CA used before, else certbot's, Let's Encrypt)
  --email ADDRESS     the contact address for a new account at the CA
  --certificate FILE  installs this PEM chain instead of asking a CA; repeat the command when you renew it
  --key FILE          its unencrypted private key (default: in the same file)
  --dry-run           runs the checks and prints the plan; changes nothing and does not contact the CA
  --deploy-hook       for certbot: only installs the renewed certificate

Exit codes: 0 done, 1 failed. See docs/installation.md.
EOF
}

read_setup_arguments() {
    host='' address='' ca='' email='' certificate='' key='' dry_run='' deploy_hook=''
    while [ $# -gt 0 ]; do
        option=${1%%=*}
        case $1 in
            -h | --help)
                setup_usage
                exit 0
                ;;
            --dry-run) dry_run=1 ;;
            --deploy-hook) deploy_hook=1 ;;
            -*)
                case $option in
                    --address | --ca | --email | --certificate | --key) ;;
                    *) fail "$1: unknown argument (see setup --help)" ;;
                esac
                value=${1#*=}
                [ "$option" != "$1" ] || value=${2:-}
                case $value in
                    '' | -*) fail "$option: no value (see setup --help)" ;;
                esac
                [ "$option" != "$1" ] || shift
                eval "${option#--}=\$value"
                ;;
            *)
                [ -z "$host" ] || fail "$1: a second name (expected: one)"
                host=$(printf '%s' "${1%.}" | LC_ALL=C tr '[:upper:]' '[:lower:]')
                ;;
        esac
        shift
    done
    matches "$host" '([a-z0-9][a-z0-9-]*\.)+[a-z][a-z0-9-]*' ||
        fail "'$host': not a DNS name (expected: $typed setup sfu.example.com, in ASCII, without scheme or port)"
    [ -z "$address" ] || matches "$address." '((25[0-5]|(2[0-4]|1[0-9]|[1-9]?)[0-9])\.){4}' ||
        fail "--address $address: not an IPv4 address (expected: as in 203.0.113.7)"
    [ -z "$ca" ] || matches "$ca" 'https://[!-~]+' || fail "--ca $ca: not an https URL (expected: the CA's ACME directory)"
    [ -z "$key" ] || [ -n "$certificate" ] || fail '--key: no certificate (expected: --certificate FILE, too)'
    [ -z "$certificate" ] || [ -z "$ca$email" ] || fail '--certificate: uses no CA (expected: neither --ca nor --email)'
    [ "$dry_run$deploy_hook" != 11 ] || fail '--deploy-hook: has no dry run (expected: certbot renew --dry-run)'
}

matches() {
    printf '%s' "$1" | LC_ALL=C grep -Eqxz -- "$2"
}

# Plans to add key $1 with value $2, unless the operator has set the key.
add_setting() {
    [ -n "$(setting "$1" '')" ] || additions="$additions
$1 = $2"
}

# Fails if the operator has set key $1 to another value than $2.
expect_setting() {
    setting "$1" "$2" | grep -qixF -- "$2" ||
        fail "$1 = $(setting "$1" ''): setup does not overwrite it (expected: $2; change or remove that line in $config)"
}

require_setting() {
    expect_setting "$@"
    add_setting "$@"
}

plan_settings() {
    port=$(setting signaling_tls_port 443)
    authority=$host:$port
    authority=${authority%:443}
    case $(setting listen_address '') in
        127.* | ::1) expect_setting listen_address 0.0.0.0 ;;
    esac
    expect_setting turn_tcp true
    expect_setting turn_tcp_proxy_protocol false
    expect_setting signaling_tls_proxy_protocol false
    expect_setting turn_tls_port "$port"
    add_setting signaling_tls_port "$port"
    require_setting turn_tls_listen_port "$port"
    require_setting turn_tls true
    require_setting turn_tls_fqdn "$host"
    # `starling invite` builds its links from this URL.
    require_setting cluster_signaling_url "wss://$authority/signaling"
    add_setting signaling_loopback_address_only true
    add_setting media_udp_port 20000
    add_setting call_page true
    add_setting data_channel_messaging true
    token=$(openssl rand -hex 32)
    add_setting api_token "$token"
    # A node with other authentication is closed already, and requiring invitations would lock out its clients.
    invitation_keys=$(setting invitation_keys_file '')
    if [ -z "$invitation_keys$(setting auth_webhook_url '')$(setting invitation_jwks_url '')" ]; then
        invitation_keys=${config%/*}/invitation.keys
        add_setting invitation_keys_file "$invitation_keys"
        [ -e "$invitation_keys" ] || new_keys=$invitation_keys
    fi
}

print_plan() {
    say "Address: the node advertises $advertised"
    say "Certificate: $certificate_plan"
    [ -z "$new_keys" ] || say "Invitation key: create $new_keys"
    [ -z "$additions" ] || say "Settings: append to $config$additions" | sed 's/^api_token = .*/api_token = ***/; 2,$s/^/  /'
    [ -z "$restart" ] || say 'Service: restart, which ends its calls'
}

apply_plan() {
    work=$(mktemp -d)
    config_bytes='' restarted=''
    [ ! -e "$pem" ] || cp -p "$pem" "$work/previous.pem"
    trap undo_setup EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM HUP PIPE
    provide_certificate
    if [ -n "$new_keys" ]; then
        output=$("$scripts/starling" invite --new-key --keys "$new_keys" 2>&1) || fail "$output"
        chown starling "$new_keys"
    fi
    if [ -n "$additions" ]; then
        config_bytes=$(wc -c <"$config")
        printf '\n# Added by starling setup %s%s\n' "$host" "$additions" >>"$config"
    fi
    check_settings
    [ -z "$restart" ] || restart_service
    trap - EXIT
    rm -rf "$work"
}

undo_setup() {
    trap '' INT TERM HUP PIPE
    set +e
    [ -z "$config_bytes" ] || truncate -s "$config_bytes" "$config"
    [ -z "$new_keys" ] || rm -f "$new_keys"
    if [ -e "$work/previous.pem" ]; then
        cmp -s "$work/previous.pem" "$pem" || { cp -p "$work/previous.pem" "$pem.new" && mv "$pem.new" "$pem"; }
    else
        rm -f "$pem"
    fi
    rm -rf "$work"
    if [ -n "$restarted" ]; then
        systemctl stop starling
        [ "$previous_pid" -eq 0 ] || systemctl start starling
    fi
    say 'The settings and the certificate are as they were before.' >&2
}

restart_service() {
    restarted=$(date +%s)
    systemctl restart starling
    pid=$(service_pid)
    until service_listens && "$scripts/starling" status 2>/dev/null | grep -qx 'ready: yes'; do
        if [ ! -d "/proc/$pid" ] || [ "$(date +%s)" -ge $((restarted + START_SECONDS)) ]; then
            journalctl -q -o cat "_PID=$pid" --since "@$restarted" | grep -v '^  \|^Starling ' | tail -n 5 >&2
            fail 'the service did not become ready (correct the cause above or in journalctl -u starling, and run setup again)'
        fi
        sleep 0.5
    done
}

print_result() {
    loops=$(setting media_loops 0)
    [ "$loops" != 0 ] || loops=$(nproc)
    udp=$(setting media_udp_port 0)
    case $udp in
        0 | *[!0-9]*) udp='see MEDIA in sora.jsonl' ;;
        *) udp=$udp-$((udp + loops - 1)) ;;
    esac
    printf '\n%s is ready. Open these ports in your firewall:\n' "https://$authority"
    printf '  %-16s %s\n' "TCP $port" 'pages, signaling, and media for clients without UDP' "UDP $udp" media
    [ ! -e "$renewal" ] || printf '  %-16s %s\n' 'TCP 80' 'certificate renewal'
    printf '%s\n' "Apps with Sora's iOS or Android SDK up to 2026.1.0 require the UDP ports: they refuse Let's Encrypt for media over TLS."
    printf 'The API token is api_token in %s.\n\n' "$config"
    if [ -n "$invitation_keys" ]; then
        say "An invitation to the channel lobby follows; \`$typed invite CHANNEL\` creates more."
        { "$scripts/starling" invite lobby >/dev/null || true; } 2>&1
        say "A meeting with a host and a waiting room follows; \`$typed invite CHANNEL --meeting\` creates more."
        { "$scripts/starling" invite meeting --meeting >/dev/null || true; } 2>&1
    else
        say 'There is no invitation link, because auth_webhook_url or invitation_jwks_url admits the clients.'
    fi
}

setup() {
    shift
    read_setup_arguments "$@"
    [ "$(id -u)" -eq 0 ] || fail 'setup: permission denied (expected: root)'
    locate_certificate
    if [ -n "$deploy_hook" ]; then
        install_issued_certificate
        return
    fi
    config=${STARLING_CONF:-$SERVICE_CONF}
    check_installation
    exec 9<"$config"
    flock -n 9 || fail 'another setup is running (expected: one at a time; wait for it)'
    # The service does not see this shell's variables.
    unset_settings
    export STARLING_CONF="$config" STARLING_PID_FILE=/run/starling/pid
    additions='' new_keys='' restart='' warned='' previous_pid=$(service_pid)
    check_name
    plan_settings
    check_port "$port" "stop it, or set another signaling_tls_port in $config"
    plan_certificate
    if [ -n "$additions" ] || ! service_listens; then restart=1; fi
    print_plan
    if [ -z "$dry_run" ]; then
        apply_plan
        print_result
    elif [ -n "$warned" ]; then
        say 'Check the warnings above. This was a dry run: nothing was changed.'
    else
        say 'The checks passed. This was a dry run: nothing was changed.'
    fi
}
