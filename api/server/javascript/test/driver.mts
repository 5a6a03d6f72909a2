// For InstalledPackagesTest: reads and pushes until it is ended, and prints each push's outcome. Arguments: the token, URLs.
import { ApiError, StarlingApi, type Webhook } from 'starling-server'

declare const process: { argv: string[] }
const [token, ...urls] = process.argv.slice(2)
const api = new StarlingApi({ urls, token })

export const reason = (event: Webhook): string => (event.type === 'connection.destroyed' ? event.data.reason : '')
// @ts-expect-error: not a permission
export const wrong = () => api.setRights({ channel_id: 'room', client_id: 'ada', rights: { fly: true } })

for (let n = 0; ; n++) {
  const [{ channel_id, connection_id }] = await api.listConnections()
  const outcome = await api.pushConnection({ channel_id, connection_id, data: { id: `npm-${n}` } })
    .then(() => 'done', (error: ApiError) => (error.mayHaveRun ? 'unknown' : 'failed'))
  console.log(`npm-${n} ${outcome}`)
}
