import http from 'node:http'
import https from 'node:https'

/** Why an attempt has failed. */
export class Failure extends Error {
  constructor(
    readonly code: string,
    /** unsent: no node has run the request. refused: a node's final answer. */
    readonly outcome: 'unsent' | 'unknown' | 'refused',
    detail: string,
  ) {
    super(`${code}: ${detail}`)
  }
}

export interface Reply {
  status: number
  location: string
  /** Undefined if the body is not JSON. */
  json: any
}

// Idle connections close long before a node would close them, which could fail a command.
const pool = { keepAlive: true, timeout: 2000 }
const plain = { client: http, agent: new http.Agent(pool), connected: 'connect' }
const secure = { client: https, agent: new https.Agent(pool), connected: 'secureConnect' }

/** One HTTP exchange. It does not use fetch, which cannot say whether a request that timed out was sent. */
export function send(method: string, url: string, headers: Record<string, string>, body: string, timeoutMs: number, maxBytes: number): Promise<Reply> {
  const { client, agent, connected } = url.startsWith('https:') ? secure : plain
  return new Promise((resolve, reject) => {
    let sent = false
    const request = client.request(url, { method, headers, agent })
    const timer = setTimeout(() => fail('Timeout', `no response within ${timeoutMs} ms`), timeoutMs)
    const broken = (error: NodeJS.ErrnoException) => fail('Unreachable', error.code ?? error.message)
    function fail(code: string, detail: string) {
      clearTimeout(timer)
      reject(new Failure(code, sent ? 'unknown' : 'unsent', `${url}: ${detail}`))
      request.destroy()
    }
    request.on('socket', (socket) => (socket.connecting ? socket.once(connected, () => (sent = true)) : (sent = true)))
    request.on('error', broken).on('response', (response) => {
      const chunks: Buffer[] = []
      let bytes = 0
      response.on('error', broken).on('data', (chunk: Buffer) => {
        bytes += chunk.length
        if (bytes <= maxBytes) chunks.push(chunk)
        else fail('BadResponse', `a response of more than ${maxBytes} bytes (expected: a shorter one; check the URL, or raise maxResponseBytes)`)
      }).on('end', () => {
        if (bytes > maxBytes) return
        clearTimeout(timer)
        resolve({ status: response.statusCode!, location: response.headers.location ?? '', json: parse(chunks) })
      })
    })
    request.end(body)
  })
}

function parse(chunks: Buffer[]): unknown {
  try {
    return JSON.parse(Buffer.concat(chunks).toString())
  } catch {
    return undefined
  }
}
