// The cases of vectors.json, which all three libraries share.
import assert from 'node:assert/strict'
import { createHmac } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import test from 'node:test'
import { Webhook } from 'standardwebhooks'
import { StarlingApi, TokenSigner, WebhookVerifier } from 'starling-server'

const { tokens, secrets, webhooks, calls } = JSON.parse(readFileSync(new URL('../../vectors.json', import.meta.url)))
const now = () => Math.floor(Date.now() / 1000)
const message = /^(?!.*SECRET)/s

for (const { name, key, grant, seconds, invalid } of tokens) {
  test(name, () => {
    const sign = () => new TokenSigner(key).sign(grant, seconds)
    if (invalid) return assert.throws(sign, { name: 'TypeError', message })
    const before = now()
    const [header, payload, signature] = sign().split('.')
    const { exp, ...claims } = JSON.parse(Buffer.from(payload, 'base64url'))
    assert.deepEqual([JSON.parse(Buffer.from(header, 'base64url')), claims], [{ alg: 'HS256' }, grant])
    assert.ok(before <= exp - seconds && exp - seconds <= now())
    assert.equal(signature, createHmac('sha256', key.trim()).update(`${header}.${payload}`).digest('base64url'))
  })
}

for (const { name, kind, body, age, code, ...given } of webhooks) {
  test(name, () => {
    const { timestamp = now() - age, signature = new Webhook(secrets.split(' ')[1]).sign('id', new Date(timestamp * 1000), body) } = given
    const verify = () => new WebhookVerifier(secrets)[kind](body, { 'webhook-id': 'id', 'webhook-timestamp': `${timestamp}`, 'webhook-signature': signature })
    if (code) assert.throws(verify, { code, message })
    else assert.deepEqual(verify(), JSON.parse(body))
  })
}

for (const vector of calls) {
  test(vector.name, async (t) => {
    const [urls, counts] = [[], vector.nodes.map(() => 0)]
    for (const [index, { health = '{"state":"ready"}', status, body, redirect, lists }] of vector.nodes.entries()) {
      const server = createServer((request, response) => {
        if (request.url === '/health') return response.end(health)
        if (request.headers['x-sora-target'].endsWith('ListClusterNodes')) return response.end(JSON.stringify([{ cluster_api_url: urls[lists] }]))
        if (request.headers.authorization === 'Bearer SECRET') counts[index]++
        if (redirect !== undefined) return response.writeHead(307, { location: urls[redirect] }).end()
        return status ? response.writeHead(status).end(body) : response.destroy()
      }).listen(0, '127.0.0.1')
      await once(server, 'listening')
      t.after(() => server.close().closeAllConnections())
      urls.push(`http://127.0.0.1:${server.address().port}`)
    }
    const api = new StarlingApi({ urls: urls.slice(0, vector.urls), token: 'SECRET', timeoutMs: 60_000, maxResponseBytes: 100 })
    const call = vector.read ? api.getModeration({ channel_id: 'room' }) : api.pushChannel({ channel_id: 'room', data: {} })
    await (vector.code ? assert.rejects(call, { code: vector.code, mayHaveRun: vector.mayHaveRun ?? false, message }) : call)
    assert.deepEqual(counts, vector.calls)
  })
}
