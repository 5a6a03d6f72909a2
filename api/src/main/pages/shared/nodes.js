// Where the cluster's nodes are, so that a call goes on when its own node ends.

const INTERVAL = 10_000;
/** The SDK tries all URLs at the same time. */
const MOST = 10;
/** Before each attempt to connect again, in ms; the last one before all further ones, too. */
const WAITS = [0, 250, 500, 1000, 2000];

/** Of the node that this page came from: beside the page's directory, also below a prefix that a proxy cuts off. */
export const OWN_URL = new URL('../signaling', location).href.replace(/^http/, 'ws');

/** In ms. @param attempts that were made since the call was last up */
export const waitAfter = (attempts) => WAITS[Math.min(attempts, WAITS.length - 1)];

let known = [];

/**
 * Asks the node that serves, again and again since nodes come and go, for as long as it answers. What was told before counts, too: a node
 * that is cut off knows of no other.
 *
 * @param served its signaling URL
 * @param page the directory of the page that asks
 * @returns what ends that
 */
export function follow(served, page) {
  const url = new URL(`${page}/nodes.json`, served.replace(/^ws/, 'http'));
  const ask = async () => {
    try {
      const told = await (await fetch(url)).json();
      known = [...new Set([...told, ...known])].slice(0, MOST);
    } catch {
      clearInterval(timer);
    }
  };
  const timer = setInterval(ask, INTERVAL);
  ask();
  return () => clearInterval(timer);
}

/** @param given those that the page knows by itself */
export function urls(given) {
  return [...new Set([...given, ...known])];
}
