// For RealNodeTest: verifies a real node's webhooks, calls its API, and prints a token for each key.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { Webhook } from 'standardwebhooks'
import { StarlingApi, TokenSigner, WebhookVerifier } from 'starling-server'

const { urls, token, secrets, keys, deliveries } = JSON.parse(readFileSync(process.argv[2]))
for (const { kind, body, headers } of deliveries) {
  for (const secret of secrets) assert.deepEqual(new WebhookVerifier(secret)[kind](body, headers), new Webhook(secret).verify(body, headers))
}
const api = new StarlingApi({ urls, token, timeoutMs: 60_000 })
assert.equal((await api.getMode()).mode, 'normal')
await assert.rejects(api.disconnectChannel({ channel_id: '部屋' }), { code: 'ChannelNotFound', message: /部屋/ })
for (const key of keys) console.log(new TokenSigner(key).sign({ channel_id: 'room' }, 600))
