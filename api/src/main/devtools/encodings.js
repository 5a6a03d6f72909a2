// Asks the server to send somebody's picture in another simulcast encoding.

import * as api from './api.js';
import { t } from './shared/words.js';

const OPERATION = 'RequestSimulcastRid';

/** By data channel where the server lets this client, else by its HTTP API; throws an error that says what is missing. */
export async function request(connection, apiUrl, sender, rid) {
  const method = connection.rpcMethods.find((name) => name.endsWith(OPERATION));
  if (method) {
    await connection.rpc(method, { rid, sender_connection_id: sender });
    return;
  }
  const body = {
    channel_id: connection.channelId, receiver_connection_id: connection.connectionId, sender_connection_id: sender, rid,
  };
  await api.call(api.urlFor(connection, apiUrl), `Sora_20251217.${OPERATION}`, body).catch((e) => {
    throw new Error(t("Choose before you connect: the auth webhook's rpc_methods does not name {method}, and {why}", { method: OPERATION, why: e.message }));
  });
}
