import { ApiError } from './api-error.js'
import { Operations, type ClusterNode, type Operation } from './generated.js'
import { Failure, send, type Reply } from './http.js'

export interface ApiOptions {
  /** The API URLs of some or all nodes of one cluster. */
  urls: string | string[]
  /** The nodes' `api_token`. */
  token?: string
  /** For each HTTP request. The default is 10,000. */
  timeoutMs?: number
  /** For the body of each response. The default is 128 MiB. */
  maxResponseBytes?: number
}

const MAX_REDIRECTS = 3
const SLOW_MS = 40_000
/** After these errors, a part of the cluster may have run the command. */
const UNDECIDED = ['ClusterNodeUnreachable', 'ClusterOutcomeUnknown', 'ClusterJoinTimeout', 'ClusterNoMajority', 'ClusterNodeNotReady']
const NODE_URL = /^https?:\/\/[^\s@?#]+$/
const withSlash = (url: string) => (url.endsWith('/') ? url : `${url}/`)

/** A client of the HTTP API that fails over between nodes and follows their redirects. Calls reject with an ApiError. */
export class StarlingApi extends Operations {
  readonly #urls: string[]
  readonly #authorization: Record<string, string>
  readonly #timeoutMs: number
  readonly #maxBytes: number
  #listed: string[] = []
  #preferred = 0

  constructor({ urls, token, timeoutMs = 10_000, maxResponseBytes = 2 ** 27 }: ApiOptions) {
    super()
    const list = [urls].flat()
    if (!list.length || !list.every((url) => NODE_URL.test(url) && new URL(url))) {
      throw new TypeError('urls: invalid (expected: one or more like http://10.0.0.1:3000, without password or query)')
    }
    if (token && !/^[!-~]+$/.test(token)) throw new TypeError('token: invalid (expected: the api_token, without spaces or line ends)')
    if (!(timeoutMs >= 1 && timeoutMs <= 86_400_000)) throw new TypeError(`timeoutMs: ${timeoutMs} (expected: 1 to 86400000)`)
    if (!(maxResponseBytes >= 1)) throw new TypeError(`maxResponseBytes: ${maxResponseBytes} (expected: a number, at least 1)`)
    this.#urls = list.map(withSlash)
    this.#authorization = token ? { authorization: `Bearer ${token}` } : {}
    this.#timeoutMs = timeoutMs
    this.#maxBytes = maxResponseBytes
  }

  protected async call<T>(operation: Operation, request?: { local?: boolean }): Promise<T> {
    const count = this.#urls.length
    if (operation.perNode && count > 1 && request?.local !== false) {
      throw new TypeError(`${operation.target} concerns one node, but this client has ${count} URLs (expected: a client with only that node's URL)`)
    }
    const body = JSON.stringify(request) ?? ''
    const messages = []
    for (let tried = 1, index = this.#preferred; ; tried++, index = (index + 1) % count) {
      try {
        if (count > 1) await this.#checkReady(this.#urls[index])
        return await this.#follow(this.#urls[index], operation, body)
      } catch (failure) {
        if (!(failure instanceof Failure)) throw failure
        messages.push(failure.message)
        if (failure.outcome !== 'refused') this.#preferred = (index + 1) % count
        const mayHaveRun = failure.outcome === 'unknown' && !operation.readOnly
        if (mayHaveRun || failure.outcome === 'refused' || tried === count) {
          const effect = mayHaveRun ? 'may have run; check before you repeat it' : 'failed and changed nothing'
          throw new ApiError(`${operation.target} ${effect}. ${messages.join('; ')}`, failure.code, mayHaveRun)
        }
      }
    }
  }

  /** Skips a node that hangs before it gets a command, and one outside its cluster, which knows only its own clients. */
  async #checkReady(node: string): Promise<void> {
    const { status, json } = await send('GET', `${node}health`, {}, '', this.#timeoutMs, this.#maxBytes).catch(unsent)
    if (json?.state !== 'ready') throw new Failure('NotReady', 'unsent', `${node}health: ${json?.state ?? status} (expected: the state ready)`)
  }

  async #follow(node: string, { target, slow }: Operation, body: string): Promise<any> {
    for (let redirects = 0; ; redirects++) {
      const reply = await this.#post(node, target, body, slow)
      if (reply.status !== 307) return result(node, reply)
      if (redirects === MAX_REDIRECTS) throw new Failure('BadRedirect', 'unsent', `${node}: a redirect loop (expected: each node's own URL in its cluster_api_url)`)
      const next = withSlash(reply.location)
      if (!(await this.#trusts(node, next).catch(unsent))) {
        throw new Failure('BadRedirect', 'unsent', `${node} redirects to ${NODE_URL.test(next) ? next : 'an invalid URL'}` +
          " (expected: one of this client's URLs, or the cluster_api_url of a connected node, and no change from https to http)")
      }
      node = next
    }
  }

  async #trusts(from: string, to: string): Promise<boolean> {
    if (this.#urls.includes(to)) return true
    if (!NODE_URL.test(to) || (from.startsWith('https:') && !to.startsWith('https:'))) return false
    if (!this.#listed.includes(to)) {
      const { json } = await this.#post(from, 'Sora_20211215.ListClusterNodes', '', false)
      this.#listed = Array.isArray(json) ? json.map((node: ClusterNode) => withSlash(node.cluster_api_url ?? '')) : []
    }
    return this.#listed.includes(to)
  }

  #post(node: string, target: string, body: string, slow: boolean): Promise<Reply> {
    const headers = { ...this.#authorization, 'x-sora-target': target, 'content-type': 'application/json' }
    return send('POST', node, headers, body, this.#timeoutMs + (slow ? SLOW_MS : 0), this.#maxBytes)
  }
}

/** For a request that precedes the command. */
function unsent(failure: Failure): never {
  throw Object.assign(failure, { outcome: 'unsent' })
}

function result(node: string, { status, json }: Reply): unknown {
  if (status === 200 && json !== undefined) return json
  const code = json?.error_type
  if (typeof code !== 'string') throw new Failure('BadResponse', 'unknown', `${node}: status ${status} (expected: JSON from a node's api_port)`)
  // The rest of a parameter error repeats the request, which may hold secrets.
  const reason = json.error_reason?.[0] ?? json.error_reason
  const detail = reason?.path ? `${reason.error} ${JSON.stringify(reason.path)}` : (reason?.message ?? `status ${status}`)
  throw new Failure(code, status >= 500 || UNDECIDED.includes(code) ? 'unknown' : 'refused', `${node}: ${detail}`)
}
