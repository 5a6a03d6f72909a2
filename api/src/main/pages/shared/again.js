// A browser gives up what it is loading when its network changes, and a page that lacks one of its modules does nothing at all. So this is
// no module. It loads the page again, and waits longer each time, since one change of the network brings others.

{
  const PAUSES = [1000, 2000, 4000];
  const failures = history.state?.failures ?? 0;
  history.replaceState(null, '');

  addEventListener('error', ({ target }) => {
    if (target.src === new URL('main.js', location).href && failures < PAUSES.length) {
      history.replaceState({ failures: failures + 1 }, '');
      setTimeout(() => location.reload(), PAUSES[failures]);
    }
  }, true);
}
