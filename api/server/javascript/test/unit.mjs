import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer, request as httpRequest } from 'node:http'
import https from 'node:https'
import { createRequire } from 'node:module'
import test from 'node:test'
import { inspect, types } from 'node:util'
import { Webhook } from 'standardwebhooks'
import { StarlingApi, TokenSigner, WebhookVerifier } from 'starling-server'

const token = 'SECRET-of-the-api'
const secret = `whsec_${'SECRET00'.repeat(4)}`
const push = (api) => api.pushChannel({ channel_id: 'room', data: {} })
const client = (...nodes) => new StarlingApi({ urls: nodes.map((node) => node.url), token })
const json = (status, body) => (response) => response.writeHead(status).end(JSON.stringify(body))
const redirect = (to) => (response) => response.writeHead(307, { location: to.url }).end()
const crash = (response) => response.destroy()

async function mock(t, answer = json(200, { future: 1 })) {
  const node = { answer, health: json(200, { state: 'ready' }), peers: [], calls: [] }
  const server = createServer((request, response) => {
    if (request.url === '/health') return node.health(response)
    if (request.headers['x-sora-target'].endsWith('ListClusterNodes')) return json(200, node.peers.map(({ url }) => ({ cluster_api_url: url })))(response)
    node.calls.push(request.headers.authorization)
    node.answer(response)
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  node.url = `http://127.0.0.1:${server.address().port}`
  node.stop = () => {
    server.close()
    server.closeAllConnections()
  }
  t.after(node.stop)
  return node
}

test('skips nodes that are down, broken or outside the cluster, and stays with the next', async (t) => {
  const [down, broken, joining, good] = await Promise.all([mock(t), mock(t), mock(t), mock(t)])
  down.stop()
  broken.health = crash
  joining.health = json(200, { state: 'joining' })
  const api = client(down, broken, joining, good)
  assert.deepEqual(await push(api), { future: 1 })
  joining.health = good.health
  await push(api)
  assert.equal(good.calls.length, 2)
  await assert.rejects(push(client(down)), { code: 'Unreachable', mayHaveRun: false })
})

test('repeats a read but no command whose outcome is unknown', async (t) => {
  for (const answer of [crash, json(502), json(500, { error_type: 'HandlerException' }), json(400, { error_type: 'ClusterNodeUnreachable' })]) {
    const [bad, good] = await Promise.all([mock(t, answer), mock(t)])
    await assert.rejects(push(client(bad, good)), { mayHaveRun: true, message: /may have run/ })
    assert.equal(good.calls.length, 0)
    await client(bad, good).getModeration({ channel_id: 'room' })
  }
})

test('times out in the middle of a response', async (t) => {
  const node = await mock(t)
  await push(client(node)) // opens the connection
  node.answer = (response) => response.write('{')
  await assert.rejects(push(new StarlingApi({ urls: node.url, timeoutMs: 100 })), { code: 'Timeout', mayHaveRun: true })
})

test('gives up a response that is too long', async (t) => {
  const node = await mock(t, (response) => response.end(Buffer.alloc(2 ** 27 + 1)))
  await assert.rejects(push(client(node)), { code: 'BadResponse', mayHaveRun: true, message: /more than 134217728 bytes.*maxResponseBytes/ })
  node.answer = json(200, [1])
  assert.deepEqual(await push(new StarlingApi({ urls: node.url, maxResponseBytes: 3 })), [1])
  await assert.rejects(push(new StarlingApi({ urls: node.url, maxResponseBytes: 2 })), /more than 2 bytes/)
})

test('reports a refusal without repeating the call or its data', async (t) => {
  const node = await mock(t, json(400, { error_type: 'InvalidJSON', error_reason: [{ error: 'wrong_type', path: ['data'], data: token }] }))
  await assert.rejects(push(client(node, node)), { code: 'InvalidJSON', mayHaveRun: false, message: /\/: wrong_type \["data"]$/ })
  assert.equal(node.calls.length, 1)
})

test('follows redirects only to nodes of the cluster, and not forever', async (t) => {
  const owner = await mock(t)
  const first = await mock(t, redirect(owner))
  await assert.rejects(push(client(first)), { code: 'BadRedirect', mayHaveRun: false })
  first.peers = [owner]
  await push(client(first))
  assert.deepEqual(owner.calls, [`Bearer ${token}`])
  owner.answer = redirect(first)
  await assert.rejects(push(client(first)), /loop/)
})

test('does not follow a redirect from https to http', async (t) => {
  t.mock.method(https, 'request', (url, options) => httpRequest(url.replace('https', 'http'), { ...options, agent: false }))
  const owner = await mock(t)
  const first = await mock(t, redirect(owner))
  first.peers = [owner]
  await assert.rejects(push(client({ url: first.url.replace('http', 'https') })), { code: 'BadRedirect' })
  assert.deepEqual(owner.calls, [])
})

test('does not choose the node to drain', async (t) => {
  const node = await mock(t)
  await assert.rejects(client(node, node).startDrain(), /concerns one node/)
  await client(node, node).listRtcStats({ local: false })
  await client(node).startDrain()
})

test('verifies webhooks and names the cause of a failure', () => {
  const body = '{"type": "later.event", "text": "部屋"}'
  const signed = (age) => {
    const seconds = Math.floor(Date.now() / 1000) - age
    const signature = new Webhook(secret).sign('id', new Date(seconds * 1000), body)
    return { 'Webhook-Id': 'id', 'webhook-timestamp': `${seconds}`, 'webhook-signature': `v2,other ${signature}` }
  }
  const verifier = new WebhookVerifier(`${secret}AAEC, ${secret}`)
  assert.deepEqual(verifier.event(Buffer.from(body), new Headers(signed(0))), JSON.parse(body))
  assert.throws(() => verifier.event(body, {}), { code: 'MissingHeader' })
  assert.throws(() => verifier.event(JSON.parse(body), signed(0)), { code: 'BodyNotRaw' })
  assert.throws(() => verifier.event(JSON.stringify(JSON.parse(body)), signed(0)), { code: 'BadSignature' })
  assert.throws(() => verifier.event(body, signed(400)), { code: 'BadTimestamp' })
  assert.throws(() => verifier.event(body, signed(-400)), { code: 'BadTimestamp' })
  assert.throws(() => verifier.auth(body, signed(0)), { code: 'BadBody' })
})

test('warns once of an empty restriction, or refuses it if strict', (t) => {
  const { mock } = t.mock.method(process, 'emitWarning', () => {})
  const sign = (claims, options) => new TokenSigner(secret, options).sign({ channel_id: 'room', ...claims }, 60)
  for (const value of [undefined, null, NaN]) {
    for (const claim of ['sub', 'role', 'rights']) {
      assert.throws(() => sign({ [claim]: value }, { strict: true }), { name: 'TypeError', message: RegExp(`^${claim}: ${value} `) })
    }
  }
  sign({ sub: undefined, role: undefined, rights: undefined, connection_lifetime: NaN })
  sign({ rights: { send_video: null }, connection_lifetime: NaN })
  const token = sign({ name: undefined, plan: undefined, rights: { moderate: undefined, hidden: undefined, send_audio: false } })
  const { exp, ...claims } = JSON.parse(Buffer.from(token.split('.')[1], 'base64url'))
  assert.deepEqual(claims, { channel_id: 'room', rights: { send_audio: false } })
  assert.deepEqual(mock.calls.map((call) => call.arguments[0].split(' (')[0]), ['sub: undefined', 'role: undefined', 'rights: undefined', 'connection_lifetime: NaN', 'send_video: null'])
})

test('has a CommonJS build, since Jest and Node.js 18 cannot require an ES module', async (t) => {
  const library = createRequire(import.meta.url)('starling-server')
  assert.equal(types.isModuleNamespaceObject(library), false)
  assert.deepEqual(Object.keys(library).sort(), Object.keys(await import('starling-server')))
  assert.deepEqual(await push(new library.StarlingApi({ urls: (await mock(t)).url })), { future: 1 })
})

test('refuses bad arguments and shows no secret', () => {
  const signer = new TokenSigner(secret)
  for (const wrong of [
    () => new StarlingApi({ urls: 'http://a:SECRET@127.0.0.1' }),
    () => new StarlingApi({ urls: 'http://127.0.0.1', token: 'SECRET\n' }),
    () => new StarlingApi({ urls: 'http://127.0.0.1', maxResponseBytes: 0 }),
    () => new WebhookVerifier('SECRET'),
    () => new TokenSigner('SECRET'),
    () => new TokenSigner(undefined),
    () => signer.sign({ channelId: 'room' }, 60),
    () => signer.sign({ channel_id: 'room' }, '1h'),
    () => signer.sign({ channel_id: 'room', name: 'x'.repeat(8000) }, 60),
  ]) {
    assert.throws(wrong, ({ message }) => message.includes('expected') && !message.includes('SECRET'))
  }
  assert.doesNotMatch(inspect([signer, new WebhookVerifier(secret), client({ url: 'http://127.0.0.1' })]), /SECRET/)
})
