// Reloads the page if one of its modules was lost, as happens when the network changes during loading. This is a classic script, because no
// module runs in that case. The pauses grow, since network changes come in bursts.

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
