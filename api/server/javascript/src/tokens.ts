import { createHmac, createPrivateKey, sign, type KeyObject } from 'node:crypto'
import type { Grant } from './generated.js'

const MAX_CHARACTERS = 8000
/** A token permits more without these, so a value that a failed lookup has left empty must not be dropped silently. */
const RESTRICTING_CLAIMS = ['sub', 'role', 'rights', 'connection_lifetime', 'starling_regions', 'nbf']
const RESTRICTING_RIGHTS = ['send_audio', 'send_video', 'send_messages', 'waiting_room']
const EXPECTED = '(expected: a value; leave the key out for a token without this restriction)'
const warned = new Set<string>()
const encode = (json: object) => Buffer.from(JSON.stringify(json)).toString('base64url')

/** Signs invitations: the tokens with which clients join a channel. */
export class TokenSigner {
  readonly #key: string | KeyObject
  readonly #strict: boolean

  /**
   * @param key the secret of an HS256 line in `invitation_keys_file`, or the private key in PEM for an ES256 line
   * @param options with `strict`, a restricting claim without a value is an error instead of a warning
   */
  constructor(key: string, options: { strict?: boolean } = {}) {
    const text = String(key).trim()
    const read = /^\S{32,}$/.test(text) ? text : privateKey(text)
    if (!read) throw new TypeError('key: invalid (expected: a secret of at least 32 characters without spaces, or a P-256 private key in PEM)')
    this.#key = read
    this.#strict = options.strict ?? false
  }

  /** @param validSeconds how long a client can join with the token. Its call can last longer */
  sign(grant: Grant, validSeconds: number): string {
    if (!grant.channel_id) throw new TypeError('channel_id: missing (expected: the channel that the token opens)')
    if (!Number.isFinite(validSeconds) || validSeconds < 1) throw new TypeError(`validSeconds: ${validSeconds} (expected: a number, at least 1)`)
    for (const claim of [...withoutValue(grant, RESTRICTING_CLAIMS), ...withoutValue(grant.rights ?? {}, RESTRICTING_RIGHTS)]) {
      if (this.#strict) throw new TypeError(`${claim} ${EXPECTED}`)
      if (!warned.has(claim)) process.emitWarning(`${claim} ${EXPECTED}`, 'TokenSignerWarning')
      warned.add(claim)
    }
    const key = this.#key
    const header = encode({ alg: typeof key === 'string' ? 'HS256' : 'ES256' })
    const text = `${header}.${encode({ ...grant, exp: Math.floor(Date.now() / 1000 + validSeconds) })}`
    const signature = typeof key === 'string'
      ? createHmac('sha256', key).update(text).digest()
      : sign('sha256', Buffer.from(text), { key, dsaEncoding: 'ieee-p1363' })
    const token = `${text}.${signature.toString('base64url')}`
    if (token.length > MAX_CHARACTERS) throw new TypeError(`token: ${token.length} characters (expected: <= ${MAX_CHARACTERS}; shorten the claims)`)
    return token
  }
}

/** Returns such as `sub: undefined` for each of the named claims that is present but empty. */
function withoutValue(claims: object, names: string[]): string[] {
  return Object.entries(claims)
    .filter(([name, value]) => names.includes(name) && (value === undefined || value === null || Number.isNaN(value)))
    .map(([name, value]) => `${name}: ${value}`)
}

function privateKey(pem: string): KeyObject | undefined {
  try {
    const key = createPrivateKey(pem)
    return key.asymmetricKeyDetails?.namedCurve === 'prime256v1' ? key : undefined
  } catch {
    return undefined
  }
}
