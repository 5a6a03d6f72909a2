#!/bin/sh
# For SetupNameTest: runs `starling setup sfu.test --dry-run` on a machine without IPv6, whose addresses are 10.0.0.1 (primary) and
# 203.0.113.1. It must run in new mount and network namespaces. systemd, certbot and Java are stubs.
# usage: unshare -mn sh setup-machine.sh SCRIPTS WORK_DIR DNS_RECORDS HOSTS_ADDRESS SETTING ARGUMENTS
set -eu
for kind in mnt net; do
    [ "$(readlink "/proc/$$/ns/$kind")" != "$(readlink "/proc/$PPID/ns/$kind")" ] || exit 2
done
cd "$2"
cp -R "$1" scripts
mkdir -p etc/starling bin lib
[ ! -d /etc/alternatives ] || cp -a /etc/alternatives etc/
echo 'hosts: files dns' >etc/nsswitch.conf
echo 'nameserver 127.0.0.1' >etc/resolv.conf
echo "${4:+$4 sfu.test}" >etc/hosts
echo "$5" | install -m 600 /dev/stdin etc/starling/sora.conf
echo 'JAVA_VERSION="17"' >release
touch lib/api-1.jar
printf '#!/bin/sh\ncase $* in *LoadState*) echo loaded ;; *MainPID*) echo 0 ;; esac\n' | install /dev/stdin bin/systemctl
ln -s systemctl bin/certbot
ln -s systemctl bin/java
mount --bind etc /etc
printf '%s\n' 'link set lo up' 'link add eth0 type veth' 'link set eth0 addrgenmode none up' 'address add 10.0.0.1/24 dev eth0' \
    'address add 203.0.113.1/24 dev eth0' 'route add default via 10.0.0.254' | ip -b -

# A name server with the given A and AAAA records. It runs the command once it listens.
# shellcheck disable=SC2086 # a list of arguments
PATH=$PWD/bin:$PATH JAVA_HOME=$PWD exec python3 -c '
import ipaddress, socket, struct, subprocess, sys, threading
records = [ipaddress.ip_address(text).packed for text in sys.argv[1].split()]
server = socket.socket(type=socket.SOCK_DGRAM)
server.bind(("127.0.0.1", 53))
def serve():
    while True:
        query, client = server.recvfrom(512)
        found = [data for data in records if len(data) == {1: 4, 28: 16}.get(query[-3])]
        answers = b"".join(b"\xc0\x0c" + query[-4:] + struct.pack("!IH", 0, len(data)) + data for data in found)
        server.sendto(query[:2] + struct.pack("!5H", 0x8180, 1, len(found), 0, 0) + query[12:] + answers, client)
threading.Thread(target=serve, daemon=True).start()
sys.exit(subprocess.call(sys.argv[2:]))
' "$3" scripts/starling setup sfu.test --dry-run $6
