// The form and the buttons.

import * as call from './call.js';
import * as choice from './choice.js';
import * as codecs from './codecs.js';
import * as encodings from './encodings.js';
import * as log from './log.js';
import * as messages from './messages.js';
import * as own from './own.js';
import * as settings from './settings.js';
import { offerOther, t } from './shared/words.js';
import { byId, say } from './show.js';
import * as tiles from './tiles.js';
import * as whip from './whip.js';

/** What the form says; undefined, and the reason is shown, if that cannot be. */
function wanted() {
  try {
    const read = settings.read();
    codecs.check(read);
    return read;
  } catch (e) {
    say(e.message);
    return undefined;
  }
}

function connect() {
  const read = wanted();
  if (read) {
    call.start(read);
  }
}

async function choose(select) {
  const sender = select.closest('figure').dataset.connectionId;
  const { connection, api } = call.current();
  try {
    await encodings.request(connection, api, sender, select.value);
    say('');
    // The server tells of changes between pictures only.
    if ([select.value, tiles.ridOf(sender)].includes('none')) {
      tiles.setRid(sender, select.value);
    }
  } catch (e) {
    say(e.message);
    select.value = tiles.ridOf(sender);
  }
}

function take(input) {
  const { connection, api } = call.current();
  choice.change(input, connection, api).then(() => say(''), (e) => say(e.message));
}

async function copy(text, done) {
  try {
    await navigator.clipboard.writeText(text);
    say(done, 'info');
  } catch {
    say(text, 'info');
  }
}

byId('form').addEventListener('submit', (event) => {
  event.preventDefault();
  connect();
});
byId('form').addEventListener('change', settings.adapt);
byId('form').addEventListener('input', whip.show);
byId('whip-copy').addEventListener('click', () => copy(byId('whip-url').value, t('Server copied.')));
byId('disconnect').addEventListener('click', call.leave);
byId('share').addEventListener('click', () => copy(settings.link(), t('Link copied.')));
byId('tiles').addEventListener('change', (e) => (e.target.closest('.takes') ? take(e.target) : choose(e.target)));
byId('mute-audio').addEventListener('click', (e) => own.toggle(e.currentTarget, 'audio'));
byId('mute-video').addEventListener('click', (e) => own.toggle(e.currentTarget, 'video'));
byId('say').addEventListener('submit', (event) => {
  event.preventDefault();
  messages.send(call.current()?.connection);
});
byId('log-clear').addEventListener('click', log.clear);
byId('log-copy').addEventListener('click', () => copy(log.text(), t('Log copied.')));
addEventListener('pagehide', () => {
  const pc = call.current()?.connection.pc;
  call.leave();
  pc?.close(); // a closing page never finishes the SDK's disconnect by data channel
});

offerOther(byId('language'));
codecs.mark();
const { connect: atOnce } = settings.preset(location.search);
settings.adapt();
whip.show();
byId('nobody').textContent = t('Not connected.');
// Says what is wrong with an address before anybody presses a button.
const read = wanted();
if (atOnce && read) {
  call.start(read);
}
