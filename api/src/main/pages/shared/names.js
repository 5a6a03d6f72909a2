// What people are called: as in the node's lists (`connection_name = auto`), from what notify events tell of them.

const KEYS = ['name', 'display_name', 'displayName', 'user_name', 'userName', 'username', 'nickname', 'nick_name', 'nickName'];
const MAX_CHARS = 64;

const readable = (value) => (typeof value === 'string' ? value.trim().slice(0, MAX_CHARS) : '');

/** @param member a notify event, or a member of its `data`; empty: the application gave it no name */
export function nameOf(member) {
  const said = [member.metadata, member.authz_metadata, member.authn_metadata];
  // `metadata` includes the client's own fields, and these must not hide a name that the server gave under another key.
  const assigned = KEYS.filter((key) => member.metadata?.[key] !== member.authn_metadata?.[key]).map((key) => readable(member.metadata?.[key]));
  const named = [...assigned, ...[member.authz_metadata, ...said].flatMap((metadata) => KEYS.map((key) => readable(metadata?.[key])))];
  const client = member.client_id === member.connection_id ? '' : readable(member.client_id);
  return [...named, ...said.map(readable), client].find((name) => name !== '') ?? '';
}
