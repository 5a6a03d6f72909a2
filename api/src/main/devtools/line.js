// The line from the node to this browser over the last minute: what the node thinks that it carries, and what arrives.

import * as api from './api.js';
import { t } from './shared/words.js';

const SAMPLES = 60;
/** Failures in a row; then the node does not let this page ask. */
const PATIENCE = 3;
/** Of the most that has arrived: a line that carries more than this is drawn at the top. */
const AMPLE = 2.5;
const WORDS = {
  asked: t('as requested'),
  no_simulcast: '',
  not_sent: t('largest sent'),
  line: t('low bandwidth'),
  waiting_for_key_frame: t('needs key frame'),
  nothing_asked: t('not requested'),
  node_overloaded: t('node overloaded'),
};

const DEFAULT_SIGNALING_PORT = '5000';

const canvas = document.getElementById('line');
const samples = [];

/** What the node says of a connection. */
export class NodeView {
  #url;
  #ids;
  #told;
  #asks = false;
  #failures = 0;

  constructor(connection, apiUrl) {
    // A node with another signaling port has most likely another API port, too: guessing would only fill the console with errors.
    this.#url = apiUrl || location.port === DEFAULT_SIGNALING_PORT ? api.urlFor(connection, apiUrl) : null;
    this.#ids = { channel_id: connection.channelId, connection_id: connection.connectionId };
  }

  /** What it said last; asks again meanwhile. Undefined: nothing, or it does not answer. */
  look() {
    if (this.#url && !this.#asks && this.#failures < PATIENCE) {
      this.#ask();
    }
    return this.#told;
  }

  async #ask() {
    this.#asks = true;
    try {
      this.#told = (await api.call(this.#url, 'Sora_20170529.GetStatsConnection', this.#ids)).downlink;
      this.#failures = 0;
    } catch {
      this.#told = undefined;
      this.#failures++;
    }
    this.#asks = false;
  }
}

/** Why a picture is no larger, for people. */
export function wordsFor(reason) {
  return WORDS[reason] ?? reason;
}

/** A second has passed; both in kbit/s, undefined if nobody knows. */
export function add(estimate, received) {
  samples.push({ estimate, received });
  samples.splice(0, samples.length - SAMPLES);
  for (const [name, value] of Object.entries({ estimate, received })) {
    document.getElementById(`line-${name}`).textContent = value === undefined ? '–' : value.toFixed(0);
  }
  draw();
}

export function clear() {
  samples.length = 0;
  add();
}

function draw() {
  canvas.width = canvas.clientWidth * devicePixelRatio;
  canvas.height = canvas.clientHeight * devicePixelRatio;
  const context = canvas.getContext('2d');
  const style = getComputedStyle(canvas);
  const highest = Math.max(100, ...samples.map((s) => AMPLE * (s.received ?? 0)));
  context.lineWidth = 2 * devicePixelRatio;
  for (const [name, colour] of [['estimate', '--warn'], ['received', '--accent']]) {
    context.strokeStyle = style.getPropertyValue(colour);
    context.beginPath();
    samples.forEach((sample, i) => {
      if (sample[name] !== undefined) {
        const height = 0.95 * Math.min(1, sample[name] / highest);
        context.lineTo((i * canvas.width) / (SAMPLES - 1), canvas.height * (1 - height));
      }
    });
    context.stroke();
  }
}
