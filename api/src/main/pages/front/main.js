// The node has written down where its pages for clients are: nothing if one is switched off, and only the port if that is all it knows.

import './shared/frame.js';

for (const entry of document.querySelectorAll('[data-server]')) {
  const { server } = entry.dataset;
  entry.hidden = server === '';
  entry.querySelector('a').href = server.startsWith(':') ? `http://${location.hostname}${server}` : server;
}
