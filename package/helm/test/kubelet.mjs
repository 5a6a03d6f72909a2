// Stands in for the kubelet, the pod network, DNS and the ingress controller. The namespace "machines" routes between this one and the pods.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { pipeline } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { createServer } from 'node:tls';
import { startContainer, volume } from './container.mjs';
import { certificate, find, run, selects, until } from './support.mjs';

// Other pods get a replaced pod's old address for so long. CoreDNS commonly caches for up to 30 s.
const DNS_LAG_MILLIS = 1000 * (process.env.DNS_LAG_SECONDS ?? 15);
const ON_MACHINES = 'ip netns exec machines';
const records = new Map();
let pods;
let lastAddress = 1;

function writeHosts() {
  for (const { name, fqdn, address } of pods.filter((pod) => pod.address)) {
    const lines = [...records].filter(([host]) => host !== fqdn).map(([host, ip]) => `${ip} ${host}\n`);
    writeFileSync(`${name}.hosts`, `127.0.0.1 localhost\n${address} ${fqdn} ${name}\n${lines.join('')}`);
  }
}

class Pod {
  constructor(object, objects) {
    const { metadata, spec, status } = object;
    Object.assign(this, { object, objects, spec, name: metadata.name, container: spec.containers[0] });
    this.fqdn = `${spec.hostname}.${spec.subdomain}.${metadata.namespace}.svc.cluster.local`;
    // The init container has run while the API server was up.
    this.addressVolume = spec.volumes.some(({ name }) => name === 'address') && `../api/${spec.nodeName}`;
    this.publicAddress = this.addressVolume ? readFileSync(`${this.addressVolume}/address`, 'utf8').trim() : status.hostIP;
    // Several nodes and a browser share this machine, which leaves no CPU for the optimizing compiler. Without that compiler the JVM would
    // shrink the code cache, and collect the whole heap as it fills.
    this.container.env.find(({ name }) => name === 'STARLING_JAVA_OPTS').value = '-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m';
  }

  isEndpointOf({ spec }) {
    return selects(spec.selector, this.object) && (this.ready || spec.publishNotReadyAddresses);
  }

  /** Starts with a new address and empty emptyDirs. Returns when the pod is ready. */
  async start() {
    const net = this.net = `pod${++lastAddress}`;
    this.address = `10.244.0.${lastAddress}`;
    await run('sh -ec', `ip netns add ${net}; ip -n machines link add ${net} up master pods type veth peer eth0 netns ${net}
      ip -n ${net} address add ${this.address}/24 dev eth0; ip -n ${net} link set lo up; ip -n ${net} link set eth0 up
      ip -n ${net} route add default via 10.244.0.1`);
    await this.#forwardPorts('-A');
    writeHosts();
    assert(this.isEndpointOf(find(this.objects, 'Service', this.spec.subdomain)), 'a starting pod has a DNS record');
    setTimeout(() => {
      records.set(this.fqdn, this.address);
      writeHosts();
    }, DNS_LAG_MILLIS);

    const volumes = Object.fromEntries(this.spec.volumes.map(({ name, secret, persistentVolumeClaim: claim }) => {
      const files = Object.entries(secret ? find(this.objects, 'Secret', secret.secretName).data : {}).map(([key, data]) => [key, atob(data)]);
      return [name, volume(this.object, claim?.claimName ?? `${this.name}.${net}/${name}`, Object.fromEntries(files))];
    }));
    [this.sidecar, this.node] = [this.spec.initContainers.at(-1), this.container].map((container) => startContainer(this.object, container,
      { ...volumes, address: this.addressVolume }, { prefix: `ip netns exec ${net}`, hosts: `${this.name}.hosts` }));
    const life = this.life = { stopping: false };
    this.node.exit.then((code) => assert(life.stopping, `${this.name} has exited with ${code}; the logs are in ${process.cwd()}`));

    const { startupProbe, livenessProbe, readinessProbe } = this.container;
    for await (const started of this.#probe(startupProbe, life)) {
      assert(started, `the startup probe of ${this.name}`);
      break;
    }
    (async () => { for await (const alive of this.#probe(livenessProbe, life)) assert(alive, `the liveness probe of ${this.name}`); })();
    (async () => { for await (const ready of this.#probe(readinessProbe, life)) this.ready = ready; })();
    await until(`${this.name} to be ready`, () => this.ready);
  }

  /** Returns the output of the preStop hook. */
  async stop() {
    const deadline = setTimeout(() => assert.fail(`${this.name} has outlived its grace period`), this.spec.terminationGracePeriodSeconds * 1000);
    this.life.stopping = true;
    this.ready = false;
    const output = await this.node.exec(...this.container.lifecycle.preStop.exec.command);
    assert([0, 143].includes(await this.node.terminate()), `the exit code of ${this.name}`);
    await this.sidecar.terminate();
    clearTimeout(deadline);
    await this.#forwardPorts('-D');
    await run(`ip -n machines link delete ${this.net}`);
    return output;
  }

  /** Yields a result whenever it has reached its threshold. */
  async* #probe({ httpGet, periodSeconds, timeoutSeconds, successThreshold, failureThreshold }, life) {
    const url = `http://${this.address}:${this.container.ports.find(({ name }) => name === httpGet.port).containerPort}${httpGet.path}`;
    for (let last, streak; ; await sleep(periodSeconds * 1000)) {
      const ok = await fetch(url, { signal: AbortSignal.timeout(timeoutSeconds * 1000) }).then((answer) => answer.ok, () => false);
      if (life.stopping) return;
      [streak, last] = [ok === last ? streak + 1 : 1, ok];
      if (streak >= (ok ? successThreshold : failureThreshold)) yield ok;
    }
  }

  async #forwardPorts(action) {
    const services = this.objects.filter((one) => one.kind === 'Service' && this.isEndpointOf(one));
    for (const port of [...this.container.ports, ...services.flatMap(({ spec }) => spec.ports)].filter((one) => one.hostPort ?? one.nodePort)) {
      const match = `-d ${this.publicAddress} -p ${port.protocol.toLowerCase()} --dport ${port.hostPort ?? port.nodePort}`;
      await run(`${ON_MACHINES} iptables -t nat ${action} PREROUTING ${match} -j DNAT --to ${this.address}:${port.containerPort ?? port.targetPort}`);
      // Old flows would keep going to the old address. Exit code 1 means that there were none.
      await run(`${ON_MACHINES} conntrack -D ${match}`).catch((error) => assert.equal(error.code, 1));
    }
  }
}

async function startIngress(objects) {
  await certificate();
  let turn = 0;
  createServer({ key: readFileSync('key.pem'), cert: readFileSync('cert.pem') }, (client) => {
    const backend = find(objects, 'Ingress').spec.rules.find(({ host }) => host === client.servername).http.paths[0].backend.service;
    const service = find(objects, 'Service', backend.name);
    const endpoints = pods.filter((pod) => pod.isEndpointOf(service));
    const { targetPort } = service.spec.ports.find(({ name }) => name === backend.port.name);
    pipeline(client, connect(targetPort, endpoints[turn++ % endpoints.length].address), client, () => client.destroy());
  }).listen(443, '127.0.0.1');
}

/** Starts all pods at once, and returns them when they are ready. */
export async function startCluster(objects) {
  await run('sh -ec', `ip netns add machines; ip link add uplink up type veth peer outside netns machines
    ip address add 10.0.0.2/24 dev uplink; ip route add default via 10.0.0.1
    ip -n machines address add 10.0.0.1/24 dev outside; ip -n machines link set outside up
    ip -n machines link add pods address 02:00:00:00:00:01 up type bridge; ip -n machines address add 10.244.0.1/24 dev pods
    ${ON_MACHINES} sysctl -q net.ipv4.ip_forward=1`);
  pods = objects.filter(({ kind }) => kind === 'Pod').map((object) => new Pod(object, objects));
  await Promise.all([startIngress(objects), ...pods.map((pod) => pod.start())]);
  return pods;
}
