// Installs the chart into a real control plane whose machines are made up. Saves the objects of two releases for call.mjs.

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { startContainer, volume } from './container.mjs';
import { certificate, find, launch, passed, ROOT, run, until } from './support.mjs';

const CHART = `${ROOT}/package/helm/starling`;
const KINDS = 'pods,services,secrets,ingresses,statefulsets,hpa,servicemonitors';
const get = async (namespace, kinds) => JSON.parse(await run(`kubectl -n ${namespace} get ${kinds} -o json`)).items;
const hostIP = (machine) => `10.1.0.${machine.at(-1)}`;
// The first machine has no ExternalIP.
const externalIP = (machine) => (machine === 'machine-1' ? undefined : `10.1.1.${machine.at(-1)}`);

function create(...items) {
  writeFileSync('objects.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items: items.map((item) => ({ apiVersion: 'v1', ...item })) }));
  return run('kubectl create -f objects.json');
}

function install(namespace, values = {}) {
  writeFileSync('values.json', JSON.stringify({ domain: 'sfu.test', ...values }));
  return run(`helm -n ${namespace} upgrade --install --create-namespace -f values.json starling`, CHART);
}

async function startControlPlane() {
  const token = randomUUID();
  await certificate();
  writeFileSync('tokens.csv', `${token},admin,admin,system:masters`);
  writeFileSync('kubeconfig', JSON.stringify({
    clusters: [{ name: 'test', cluster: { server: 'https://127.0.0.1:6443', 'certificate-authority': 'cert.pem' } }],
    users: [{ name: 'test', user: { token } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
    'current-context': 'test',
  }), { mode: 0o600 });
  Object.assign(process.env, { KUBECONFIG: 'kubeconfig', HOME: process.cwd() });
  launch('etcd', 'etcd --data-dir /run/etcd');
  launch('apiserver', `kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address=10.1.0.100 --service-cluster-ip-range=10.96.0.0/16
    --tls-cert-file=cert.pem --tls-private-key-file=key.pem --token-auth-file=tokens.csv --authorization-mode=RBAC --service-account-issuer=test
    --service-account-key-file=key.pem --service-account-signing-key-file=key.pem --disable-admission-plugins=TaintNodesByCondition`);
  await until('the API server', () => run('kubectl get --raw /readyz').catch(() => false));
  const client = '--kubeconfig=kubeconfig --leader-elect=false --secure-port=0';
  launch('scheduler', `kube-scheduler ${client}`);
  launch('controllers', `kube-controller-manager ${client} --controllers=statefulset,persistentvolume-binder,disruption`);
  await create(
    ...[1, 2, 3].map((number) => `machine-${number}`).map((name) => ({
      kind: 'Node',
      metadata: { name, labels: { 'kubernetes.io/hostname': name } },
      status: {
        capacity: { cpu: 32, memory: '64Gi', pods: 110 },
        addresses: [['InternalIP', hostIP(name)], ['ExternalIP', externalIP(name)], ['ExternalIP', 'fd00::1']]
          .filter(([, address]) => address).map(([type, address]) => ({ type, address })),
      },
    })),
    ...Array.from({ length: 7 }, (_, number) => ({
      kind: 'PersistentVolume',
      metadata: { name: `disk-${number}` },
      spec: { capacity: { storage: '10Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/unused' } },
    })),
    // It accepts any content. call.mjs scrapes as the ServiceMonitor says.
    {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'servicemonitors.monitoring.coreos.com' },
      spec: {
        group: 'monitoring.coreos.com',
        scope: 'Namespaced',
        names: { kind: 'ServiceMonitor', plural: 'servicemonitors' },
        versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } } }],
      },
    });
}

/** Waits for the scheduler, reports the pods as ready, and saves the release. */
async function admit(namespace, count) {
  const pods = await until(`${count} scheduled pods`, async () => {
    const scheduled = (await get(namespace, 'pods')).filter(({ spec }) => spec.nodeName);
    return scheduled.length === count && scheduled;
  });
  for (const { metadata, spec } of pods) {
    await run(`kubectl -n ${namespace} patch pod ${metadata.name} --subresource=status -p`,
      JSON.stringify({ status: { phase: 'Running', hostIP: hostIP(spec.nodeName), conditions: [{ type: 'Ready', status: 'True' }] } }));
  }
  const objects = await get(namespace, KINDS);
  writeFileSync(`${namespace}.json`, JSON.stringify(objects));
  return objects;
}

async function badValues() {
  await run('helm lint --strict --set domain=sfu.test', CHART);
  for (const [values, message] of [
    [{ domain: '' }, /--set domain=sfu.example.com/],
    [{ domain: 'https://sfu.test' }, /expected: a host name/],
    [{ replicas: 2 }, /replicas.*3/],
    [{ replica: 5 }, /replica.*not allowed/],
    [{ media: { expose: 'host' } }, /hostPort.*nodePort/],
    [{ invitations: false }, /would let everybody in/],
    [{ publicAddress: { source: 'stun' } }, /at least one server/],
    [{ autoscaling: { minReplicas: 7 } }, /at most maxReplicas/],
    [{ settings: { api_token: 'x' } }, /api_token is set by the chart/],
    [{ settings: { maxConnections: 1 } }, /such as max_connections/],
  ]) {
    await assert.rejects(install('bad', values), message);
  }
  passed('bad values are refused with a reason');
}

async function hostPorts() {
  const namespace = 'host-ports';
  await install(namespace);
  const before = await admit(namespace, 3);
  const token = await run(`kubectl -n ${namespace} create token starling`);
  for (const pod of before.filter(({ kind }) => kind === 'Pod')) {
    const machine = pod.spec.nodeName;
    const volumes = { address: volume(pod, machine), account: volume(pod, 'account', { token, 'ca.crt': readFileSync('cert.pem') }) };
    assert.equal(await startContainer(pod, pod.spec.initContainers[0], volumes).exit, 0, 'the init container');
    assert.equal(readFileSync(`${machine}/address`, 'utf8').trim(), externalIP(machine) ?? hostIP(machine));
  }
  passed('the domain alone gives three pods, which find their public addresses');

  await until('the disruption budget', async () => (await get(namespace, 'pdb'))[0].status.disruptionsAllowed === 1);
  const evict = (name) => {
    writeFileSync('eviction.json', JSON.stringify({ apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } }));
    return run(`kubectl create -f eviction.json --raw /api/v1/namespaces/${namespace}/pods/${name}/eviction`);
  };
  await evict('starling-0');
  await assert.rejects(evict('starling-1'), /disruption budget/);
  passed('one pod may be evicted, a second may not');

  await install(namespace, { replicas: 4, serviceAnnotations: { backend: 'starling' } });
  const after = await get(namespace, KINDS);
  assert.deepEqual(new Set(after.filter(({ kind }) => kind === 'Service').map(({ metadata }) => metadata.annotations.backend)), new Set(['starling']));
  assert.match(JSON.stringify(find(after, 'StatefulSet').spec), /L1T3/);
  assert.deepEqual(find(after, 'Secret', 'starling').data, find(before, 'Secret', 'starling').data);
  assert.deepEqual(find(after, 'StatefulSet').spec.template, find(before, 'StatefulSet').spec.template);
  await until('a port conflict', async () => JSON.stringify(await get(namespace, 'pods')).includes('free ports'));
  passed('an upgrade to four pods keeps the secrets and the pods; the fourth waits for a machine');

  await run(`kubectl -n ${namespace} annotate statefulset starling starling/scalability-mode-`);
  await install(namespace, { replicas: 4 });
  assert.doesNotMatch(JSON.stringify((await get(namespace, 'statefulsets'))[0].spec), /L1T3/);
  passed('a release that began without temporal layers gets none by an upgrade');
}

async function nodePorts() {
  const namespace = 'node-ports';
  const stringData = { 'api-token': randomUUID(), 'cluster-secret': randomUUID(), 'invitation-keys': `own HS256 ${randomUUID()}` };
  await create({ kind: 'Namespace', metadata: { name: namespace, labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } } },
    { kind: 'Secret', metadata: { namespace, name: 'own' }, stringData });
  const values = { media: { expose: 'nodePort' }, existingSecret: 'own', autoscaling: { enabled: true }, serviceMonitor: { enabled: true } };
  await install(namespace, { ...values, publicAddress: { source: 'hostIP' }, settings: { signaling_notify_audience: 1_000_000 } });
  const objects = await admit(namespace, 4);
  assert.equal(find(objects, 'Secret', 'starling'), undefined);
  passed('node ports, autoscaling, a ServiceMonitor and an existing Secret, under the restricted Pod Security Standard');

  const { kind, name } = find(objects, 'HorizontalPodAutoscaler').spec.scaleTargetRef;
  await run(`kubectl -n ${namespace} scale ${kind} ${name} --replicas=2`);
  await install(namespace, { ...values, publicAddress: { source: 'stun', stunServers: ['127.0.0.1', '127.0.0.2:3479'] } });
  const { spec } = find(await get(namespace, kind), kind, name);
  assert.equal(spec.replicas, 2);
  assert.deepEqual(spec.template.spec.containers[0].env.filter((one) => /STUN|IPV4/.test(one.name)),
    [{ name: 'STARLING_STUN_SERVERS', value: '127.0.0.1,127.0.0.2:3479' }]);
  const stopping = await until('the update', async () => {
    const names = (await get(namespace, 'pods -l app.kubernetes.io/component=permanent')).map(({ metadata }) => metadata)
      .filter((one) => one.deletionTimestamp).map((one) => one.name);
    return names.length > 0 && names;
  });
  assert.deepEqual(stopping, ['starling-2']);
  passed('an upgrade to STUN keeps the number of temporary pods, and stops only one permanent pod');
}

await startControlPlane();
await badValues();
await hostPorts();
await nodePorts();
process.exit();
