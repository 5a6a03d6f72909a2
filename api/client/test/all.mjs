// One process for all tests: `node --test` would start one for each file.

import './room.test.mjs';
import './participants.test.mjs';
import './waiting.test.mjs';
import './messages.test.mjs';
import './streams.test.mjs';
import './devices.test.mjs';
import './sources.test.mjs';
import './playback.test.mjs';
import './encryption.test.mjs';
import './subscription.test.mjs';
import './react.test.mjs';
import './hooks.test.mjs';
import './package.test.mjs';
