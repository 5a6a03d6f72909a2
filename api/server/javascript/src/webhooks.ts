import { createHmac, timingSafeEqual } from 'node:crypto'
import type { AuthRequest, Webhook } from './generated.js'

/** The headers of a Node.js request, or of a Fetch API request. */
export type WebhookHeaders = Record<string, string | string[] | undefined> | { get(name: string): string | null }

const TOLERANCE_SECONDS = 300

/** A request is not a valid webhook. Respond with status 400. */
export class WebhookError extends Error {
  override readonly name = 'WebhookError'

  constructor(readonly code: 'MissingHeader' | 'BodyNotRaw' | 'BadSignature' | 'BadTimestamp' | 'BadBody', detail: string) {
    super(`${code}: ${detail}`)
  }
}

/** Verifies and parses signed webhooks. Its methods take the raw body, and throw a WebhookError. */
export class WebhookVerifier {
  readonly #keys: Buffer[]

  /** @param secrets the value of `webhook_signing_secret`: one secret, or several with commas between */
  constructor(secrets: string) {
    this.#keys = String(secrets).split(',').map((secret) => {
      const base64 = /^whsec_([A-Za-z0-9+/]{32,}={0,2})$/.exec(secret.trim())?.[1]
      if (!base64) throw new TypeError('secret: invalid (expected: whsec_ and Base64, as in webhook_signing_secret)')
      return Buffer.from(base64, 'base64')
    })
  }

  /** For the event, session and stats webhooks. It also returns events of unknown types. */
  event(body: Uint8Array | string, headers: WebhookHeaders): Webhook {
    const json = this.#verify(body, headers)
    if (!json?.type) throw new WebhookError('BadBody', 'no type (expected: an event; use auth() for auth_webhook_url)')
    return json
  }

  /** For the auth webhook. Respond with an AuthReply. */
  auth(body: Uint8Array | string, headers: WebhookHeaders): AuthRequest {
    const json = this.#verify(body, headers)
    if (typeof json !== 'object' || !json || Array.isArray(json)) throw new WebhookError('BadBody', 'not a JSON object (expected: a webhook of Starling)')
    if (json.type) throw new WebhookError('BadBody', 'an event (expected: a request to auth_webhook_url; use event() for the others)')
    return json
  }

  #verify(body: Uint8Array | string, headers: WebhookHeaders): any {
    const [id, timestamp, signatures] = ['webhook-id', 'webhook-timestamp', 'webhook-signature'].map((name) => header(headers, name))
    if (!(typeof body === 'string' || ArrayBuffer.isView(body)) || !body.length) {
      throw new WebhookError('BodyNotRaw', "the body is empty or already parsed (expected: its bytes; put express.raw({ type: '*/*' }) before any JSON middleware)")
    }
    const given = signatures.split(' ').map((signature) => Buffer.from(signature))
    const expected = this.#keys.map((key) => Buffer.from(`v1,${createHmac('sha256', key).update(`${id}.${timestamp}.`).update(body).digest('base64')}`))
    if (!expected.some((ours) => given.some((theirs) => ours.length === theirs.length && timingSafeEqual(ours, theirs)))) {
      throw new WebhookError('BadSignature', "no signature matches (expected: the node's webhook_signing_secret, and a body that was not parsed and written again)")
    }
    const age = Math.floor(Date.now() / 1000) - Number(timestamp)
    if (!(Math.abs(age) <= TOLERANCE_SECONDS)) {
      throw new WebhookError('BadTimestamp', `signed ${age} s ago (expected: within ${TOLERANCE_SECONDS} s; synchronize the clocks, unless this is a replay)`)
    }
    try {
      return JSON.parse(Buffer.from(body).toString())
    } catch {
      throw new WebhookError('BadBody', 'not JSON (expected: a webhook of Starling)')
    }
  }
}

function header(headers: WebhookHeaders, name: string): string {
  const value = typeof headers.get === 'function' ? headers.get(name) : Object.entries(headers).find(([key]) => key.toLowerCase() === name)?.[1]
  if (!value) throw new WebhookError('MissingHeader', `${name} (expected: webhook_signing_secret in every node's sora.conf)`)
  return String(value)
}
