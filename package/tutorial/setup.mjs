// The trial of `starling setup`, from the installation to calls. sfu1 is the server; admin runs the CA (pebble) and the proxy (tinyproxy).
// The arguments name the steps to run; the default is all.

import assert from 'node:assert/strict';
import { passed, until } from '../helm/test/support.mjs';
import { on } from './machines.mjs';
import { restrictedCall } from './restricted-call.mjs';

const NAME = 'sfu1.example.com';
const CA = 'https://ca.example.com:14000/dir';
const SETUP = `starling setup ${NAME} --ca ${CA}`;
const CONF = '/etc/starling/sora.conf';
const PROXY = { host: '203.0.113.2', port: 8888, username: 'alice', password: 'wonderland' };

const server = (commands) => on('sfu1', commands);
const files = () => server('find /etc/starling -type f -exec sha256sum {} + | sort');
const pid = () => server('systemctl show -p MainPID starling');
const state = async () => await files() + await pid();
const servedCertificate = () => on('admin', `openssl s_client -connect ${NAME}:443 2>/dev/null | openssl x509 -noout -serial`);
const listening = (machine, port) => until(`port ${port}`, () => on(machine, `ss -Hltn 'sport = :${port}'`));
const linkIn = (output) => output.match(/https:\/\/sfu1\.example\.com\/call\/#token=\S+/)[0];

async function refused(what, command, message, unchanged = state) {
  const before = await unchanged();
  assert.match(await server(`if ${command}; then exit 1; fi`), message);
  assert.equal(await unchanged(), before, what);
  passed(`refused, and nothing changed: ${what}`);
}

async function withLine(file, line, action) {
  await server(`echo '${line}' >>${file}`);
  await action();
  await server(`sed -i '$d' ${file}`);
}

async function withListener(port, action) {
  await server(`systemd-run -u listener python3 -c 'import socket, signal; s = socket.create_server(("", ${port})); signal.pause()'`);
  await listening('sfu1', port);
  await action();
  await server('systemctl stop listener');
}

async function replacesCertificate(command) {
  const [certificate, process] = [await servedCertificate(), await pid()];
  await server(command);
  await until('the new certificate', async () => await servedCertificate() !== certificate);
  assert.equal(await pid(), process);
}

let link;

async function call(proxy) {
  // Another channel for the second call: a participant of the first would time out, and its frames would leave the statistics.
  if (proxy || !link) link = linkIn(await server(`starling invite ${proxy ? 'proxied' : 'lobby'}`));
  const root = await on('admin', 'curl -fsS https://ca.example.com:15000/roots/0');
  // What certbot's timer runs, without waiting for the expiry.
  await restrictedCall(link, root, proxy, () => replacesCertificate('certbot renew --force-renewal --no-random-sleep-on-renew'));
}

const steps = {
  async install() {
    const pebble = {
      listenAddress: ':14000', managementListenAddress: ':15000', certificate: '/root/fullchain.pem', privateKey: '/root/privkey.pem',
      httpPort: 80, tlsPort: 443, domainBlocklist: ['blocked.example.com'],
    };
    await on('admin', `scp starling.deb fullchain.pem privkey.pem sfu1:
      apt-get install -y --no-install-recommends pebble tinyproxy-bin
      echo '203.0.113.2 ca.example.com' >>/etc/hosts
      echo '${JSON.stringify({ pebble })}' >pebble.json
      systemd-run -u pebble -E PEBBLE_VA_NOSLEEP=1 -E PEBBLE_WFE_NONCEREJECT=0 -E PEBBLE_AUTHZREUSE=0 pebble -config /root/pebble.json
      printf '%s\\n' 'Port ${PROXY.port}' 'Timeout 600' 'ConnectPort 443' 'BasicAuth ${PROXY.username} ${PROXY.password}' >tinyproxy.conf
      systemd-run -u proxy tinyproxy -d -c /root/tinyproxy.conf`);
    // pebble is also certbot's default CA, so that not even a bug in setup asks a public one.
    await server(`apt-get install -y ./starling.deb
      echo 'server = ${CA}' >>/etc/letsencrypt/cli.ini
      printf '%s\\n' '203.0.113.2 ca.example.com ca2.example.com' '203.0.113.1 blocked.example.com unknown.example.com sfu.example.org' >>/etc/hosts
      echo 'data_channel_messaging = false' >>${CONF}`);
    await listening('admin', 14000);
    await listening('sfu1', 5000);
  },

  async badInput() {
    const named = (name) => SETUP.replace(NAME, name);
    await refused('a URL as the name', named(`https://${NAME}`), /not a DNS name/);
    await refused('a missing value', `${SETUP} --email --dry-run`, /--email: no value/);
    await refused('another user', `runuser -u starling -- ${SETUP}`, /expected: root/);
    await refused('a second run at once', `flock ${CONF} ${SETUP}`, /another setup/);
    await refused('a name without an address', named('none.example.com'), /no IPv4 address.*A record/);
    await refused('a name that points elsewhere', named('sfu3.example.com'), /points to 203.0.113.3, but this machine is 203.0.113.1.*--address/);
    await withLine('/etc/hosts', `2001:db8::9 ${NAME}`, () => refused('a wrong AAAA record', SETUP, /2001:db8::9.*AAAA/));
    await withLine('/etc/hosts', '127.0.1.1 own.example.com', () => refused('a loopback name', named('own.example.com'), /127.0.1.1.*--address/));
    await withLine(CONF, 'turn_tls = false', () => refused('a conflicting setting', SETUP, /turn_tls = false: setup does not overwrite/));
    await withLine(CONF, 'listen_address = 127.0.0.1', () => refused('a loopback listener', SETUP, /listen_address = 127.0.0.1/));
    await withLine(CONF, 'cluster = true', () => refused('a cluster', SETUP, /expected: a single node/));
    await withLine(CONF, 'api_port = x', () => refused('an invalid setting', SETUP, /api_port = x/));
    for (const port of [443, 80]) await withListener(port, () => refused(`port ${port} is taken`, SETUP, RegExp(`port ${port} is in use by python3.*stop`)));
    await refused('the CA is not trusted', SETUP.replace('ca.example.com', '203.0.113.2'), /is not trusted/);
    await refused('the CA refuses the name', named('blocked.example.com'), /forbidden by policy.*issued no certificate/s);
    await refused('the CA cannot verify the name', named('unknown.example.com'), /could not verify.*port 80/);
    await refused('a certificate for another name', 'starling setup sfu.example.org --certificate fullchain.pem --key privkey.pem', /not for sfu.example.org/);
    await server(`openssl genpkey -algorithm RSA -out other.pem
      openssl x509 -in fullchain.pem -key privkey.pem -days -1 -out expired.pem`);
    await refused('a wrong key', `starling setup ${NAME} --certificate fullchain.pem --key other.pem`, /other.pem/);
    await refused('an expired certificate', `starling setup ${NAME} --certificate expired.pem --key privkey.pem`, /has expired/);
  },

  async failedStart() {
    const dropIn = '/etc/systemd/system/starling.service.d';
    await server(`mkdir ${dropIn}; printf '[Service]\\nAmbientCapabilities=\\n' >${dropIn}/test.conf; systemctl daemon-reload`);
    await refused('the service may not bind port 443', `starling setup ${NAME} --certificate fullchain.pem --key privkey.pem`,
      /443: cannot listen.*did not become ready/s, files);
    await listening('sfu1', 5000);
    await server(`echo Environment=STARLING_LABEL=a >>${dropIn}/test.conf; systemctl daemon-reload`);
    await refused('a setting in the unit', SETUP, /STARLING_LABEL, which setup does not read/);
    await server(`rm -r ${dropIn}; systemctl daemon-reload`);
  },

  async dryRun() {
    const before = await state();
    assert.match(await server(`${SETUP} --dry-run`), /turn_tls_listen_port = 443.*api_token = \*\*\*/s);
    assert.match(await server(`${SETUP.replace('sfu1', 'sfu3')} --dry-run --address=203.0.113.3`), /ipv4_address = 203.0.113.3/);
    await withLine(CONF, 'signaling_tls_port = 8443', async () => assert.match(await server(`${SETUP} --dry-run`), /turn_tls_listen_port = 8443/));
    await withLine(CONF, 'auth_webhook_url = http://127.0.0.1:8080/', async () => assert.doesNotMatch(await server(`${SETUP} --dry-run`), /invitation/i));
    assert.equal(await state(), before);
    await server('test ! -e /etc/letsencrypt/live');
    passed('a dry run changes nothing');
  },

  async setup() {
    const original = await server(`cat ${CONF}`);
    const output = await server(`${SETUP} --email admin@example.com`);
    assert.match(output, /TCP 443.*UDP 20000-.*TCP 80/s);
    link = linkIn(output);
    assert((await server(`cat ${CONF}`)).startsWith(original));
    assert.equal(await server('stat -c %U /proc/$(cat /run/starling/pid); systemctl is-active certbot.timer'), 'starling\nactive\n');
    assert.equal(await server('find /etc/starling -type f -perm /007'), `${CONF}.defaults\n`);
    passed('one command sets up the server');

    const status = 'curl -so /dev/null -w %{http_code}';
    const api = '-X POST -H x-sora-target:Sora_20171010.GetStatsReport';
    const token = (await server(`cat ${CONF}`)).match(/^api_token = (.*)/m)[1];
    assert.equal(await server(`${status} ${api} http://127.0.0.1:3000/`), '401');
    assert.equal(await server(`${status} ${api} --oauth2-bearer ${token} http://127.0.0.1:3000/`), '200');
    assert.match(await on('admin', `${status} -k ${api} --oauth2-bearer ${token} https://${NAME}/`), /^40[45]$/);
    for (const port of [3000, 5000]) assert.equal(await on('admin', `${status} http://${NAME}:${port}/ || true`), '000');
    passed('the API needs the token, and neither it nor plain signaling is reachable from outside');

    const before = await state();
    linkIn(await server(SETUP));
    assert.equal(await state(), before);
    passed('a second run changes and restarts nothing');
  },

  firewall: () => call(),

  async proxy() {
    assert.equal(await on('admin', `curl -s -w %{http_connect} -x ${PROXY.host}:${PROXY.port} https://${NAME}/ || true`), '407');
    await call(PROXY);
  },

  async changeCertificate() {
    await replacesCertificate(SETUP.replace('ca.', 'ca2.'));
    assert.match(await server(`starling setup ${NAME} --dry-run`), /keep, or renew at https:\/\/ca2\./);
    passed('another CA issues a new certificate, and is remembered');
    await on('admin', 'systemctl stop pebble');
    await refused('the CA is down', SETUP, /does not answer.*try again/);
    await refused('a renewal while the CA is down', 'certbot renew --force-renewal --no-random-sleep-on-renew', /renew failure/);

    const given = `starling setup ${NAME} --certificate fullchain.pem --key privkey.pem`;
    await refused('a given certificate while certbot renews', given, /certbot delete/);
    await replacesCertificate(`certbot delete -n --cert-name starling-${NAME}; ${given}`);
    await on('admin', `curl -fsSo /dev/null https://${NAME}/call/`);
    const before = await state();
    await server(`starling setup ${NAME}`);
    assert.equal(await state(), before);
    passed('a given certificate is served without a restart, and a later run keeps it');
  },

  async changeName() {
    const output = await server(`sed -i '/${NAME}/d' ${CONF}
      echo '203.0.113.1 new.example.com' >>/etc/hosts
      starling setup new.example.com --certificate fullchain.pem --key privkey.pem`);
    assert.match(output, /https:\/\/new.example.com is ready/);
    passed('the name can be changed');
  },

  async purge() {
    await server('apt-get purge -y starling; test ! -e /etc/starling/setup');
    passed('purging removes the copy of the private key');
  },
};

for (const step of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(steps)) await steps[step]();
passed(`done after ${Math.round(process.uptime())} s`);
