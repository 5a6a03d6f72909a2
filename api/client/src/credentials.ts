/** Sora's SDKs send their `metadata` to the auth webhook only, so applications put these keys there. */
const CREDENTIALS = ['access_token', 'signaling_key'];

/** Returns the option `metadata` without credentials at any depth, and warns about each. */
export function publicMetadata(metadata: object | undefined): Record<string, unknown> {
  return JSON.parse(JSON.stringify({ ...metadata }), (key, value) => {
    if (!CREDENTIALS.includes(key)) {
      return value;
    }
    console.warn(`starling-client: ${key} was removed from the option metadata, which all participants receive: pass it in authMetadata`);
    return undefined;
  });
}

/** Whether the token is an invitation for the role `recvonly` alone. This only predicts the node's answer, so the signature does not matter. */
export function admitsOnlyViewers(token = ''): boolean {
  try {
    const { role, rights } = JSON.parse(atob((token.split('.')[1] ?? '').replaceAll('-', '+').replaceAll('_', '/')));
    return String(role) === 'recvonly' || rights?.hidden === true;
  } catch {
    return false;
  }
}
