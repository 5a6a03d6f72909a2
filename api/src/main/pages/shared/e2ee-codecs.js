// Makes an encrypted frame look enough like its codec for the browser's packetizer and the node (docs/encryption.md, "Format").
// The whole frame is always encrypted. Clear headers are copies that the receiver discards, so its decoder gets only authenticated frames.
// RTP and RED headers, and so the codec and the timing, are not authenticated.

import { concat } from './sframe.js';

const whole = { encrypt: (frame, seal) => seal(frame), decrypt: (frame, open) => open(frame) };

/** The first byte has the key frame flag, and a key frame has its size in the first ten (RFC 6386 section 9.1). */
const vp8HeaderBytes = (frame) => (frame[0] & 1 ? 1 : 10);

const vp8 = {
  encrypt: async (frame, seal) => concat(frame.subarray(0, vp8HeaderBytes(frame)), await seal(frame)),
  decrypt: (frame, open) => open(frame.subarray(vp8HeaderBytes(frame))),
};

const START_CODE = [0, 0, 0, 1];
const SLICES = [1, 5];
const PARAMETER_SETS = [7, 8];
/** The NAL header, and the slice header up to the id of its parameter set, which the depacketizer reads. */
const SLICE_HEADER_BYTES = 5;
/** A NAL unit must not end with a zero byte. */
const STOP_BIT = 0x80;

function nalUnits(frame, types) {
  const starts = [];
  for (let at = frame.indexOf(1, 2); at >= 0; at = frame.indexOf(1, at + 1)) {
    if (frame[at - 1] === 0 && frame[at - 2] === 0) {
      starts.push(at + 1);
    }
  }
  return starts.map((start, i) => frame.subarray(start, i + 1 < starts.length ? starts[i + 1] - 3 : frame.length))
    .filter((unit) => types.includes(unit[0] & 0x1F))
    .map((unit) => unit.subarray(0, unit.findLastIndex(Boolean) + 1));
}

/** Emulation prevention (H.264 section 7.4.1): the packetizer would split the ciphertext at an accidental start code. */
function escapeStartCodes(data) {
  const escaped = new Uint8Array(Math.ceil(1.5 * data.length));
  let length = 0;
  for (const byte of data) {
    if (byte <= 3 && escaped[length - 1] === 0 && escaped[length - 2] === 0) {
      escaped[length++] = 3;
    }
    escaped[length++] = byte;
  }
  return escaped.subarray(0, length);
}

const h264 = {
  async encrypt(frame, seal) {
    const header = new Uint8Array(SLICE_HEADER_BYTES).fill(0xFF);
    header.set(nalUnits(frame, SLICES)[0].subarray(0, SLICE_HEADER_BYTES));
    const parameters = nalUnits(frame, PARAMETER_SETS).flatMap((unit) => [START_CODE, unit]);
    return concat(...parameters, START_CODE, header, escapeStartCodes(await seal(frame)), [STOP_BIT]);
  },
  decrypt(frame, open) {
    const escaped = nalUnits(frame, SLICES)[0].subarray(SLICE_HEADER_BYTES, -1);
    return open(escaped.filter((byte, at) => !(byte === 3 && escaped[at - 1] === 0 && escaped[at - 2] === 0)));
  },
};

const OBU_SEQUENCE_HEADER = 1;
const OBU_FRAME = 6;
const OBU_HAS_EXTENSION = 4;
const OBU_HAS_SIZE = 2;

/** The first OBU of a type (AV1 section 5.3): `all` of it, and its `payload`. */
function findObu(frame, type) {
  for (let start = 0, end; start < frame.length; start = end) {
    let at = start + (frame[start] & OBU_HAS_EXTENSION ? 2 : 1);
    end = frame.length;
    if (frame[start] & OBU_HAS_SIZE) {
      let size = 0;
      for (let weight = 1, more = true; more; weight *= 128) {
        size += (frame[at] & 0x7F) * weight;
        more = frame[at++] >= 0x80;
      }
      end = at + size;
    }
    if ((frame[start] >> 3 & 0x0F) === type) {
      return { all: frame.subarray(start, end), payload: frame.subarray(at, end) };
    }
  }
  return undefined;
}

const av1 = {
  // The last OBU of a frame needs no size.
  encrypt: async (frame, seal) => concat(findObu(frame, OBU_SEQUENCE_HEADER)?.all ?? [], [OBU_FRAME << 3], await seal(frame)),
  decrypt: (frame, open) => open(findObu(frame, OBU_FRAME).payload),
};

const RED_MAX_BLOCK_BYTES = 0x3FF;

/** The node adds and removes redundancy (RFC 2198), so each block is a ciphertext of its own. */
async function convertRedBlocks(frame, convert) {
  const headers = [];
  let at = 0;
  for (; frame[at] >= 0x80; at += 4) {
    headers.push(frame.subarray(at, at + 4));
  }
  const primaryHeader = [frame[at++]];
  let kept = [];
  for (const [type, offset, mixed, length] of headers) {
    const from = at;
    at += (mixed & 3) << 8 | length;
    const block = await convert(frame.subarray(from, at)).catch(() => null);
    if (block && block.length <= RED_MAX_BLOCK_BYTES) {
      kept.push({ header: [type, offset, mixed & ~3 | block.length >> 8, block.length & 0xFF], block });
    } else {
      kept = []; // the remaining blocks must be consecutive
    }
  }
  return concat(...kept.map(({ header }) => header), primaryHeader, ...kept.map(({ block }) => block), await convert(frame.subarray(at)));
}

const CODECS = new Map(Object.entries({
  'audio/opus': whole,
  'audio/red': { encrypt: convertRedBlocks, decrypt: convertRedBlocks },
  'video/vp8': vp8,
  'video/vp9': whole,
  'video/h264': h264,
  'video/av1': av1,
}));

/** Returns `encrypt(frame, seal)` and `decrypt(frame, open)`. Both fail on a frame that is not of that codec. */
export function codecOf(mimeType) {
  const codec = CODECS.get(mimeType?.toLowerCase());
  if (!codec) {
    throw new Error(`codec: ${mimeType} (expected: Opus, VP8, VP9, H.264 or AV1)`);
  }
  return codec;
}

/** Black key frames of 64x36 pixels, from FFmpeg's `color` source. */
const BLACK_FRAMES = new Map(Object.entries({
  'video/vp8': 'sAIAnQEqQAAkAABHCIWFiIWEiAICAAaOT8zHm/FYAP7/q1CA',
  'video/vp9': 'gkmDQgAD8AI2ADgkHBhKAAAwYAAAE7///VkVgAAAAA==',
  'video/h264': 'AAAAAWdCwArZBH+fARAAAAMAEAAAAwMg8SJkgAAAAAFoy4PLIAAAAWWIhAryYoAAp7ycnJ111111114=',
  'video/av1': 'EgAKCgAAAAKv8Z//MAgyDhAAwAAAAoAAAAoFd2SA',
}));

/** Undefined for audio and unknown codecs. */
export function blackFrameOf(mimeType) {
  const encoded = BLACK_FRAMES.get(mimeType?.toLowerCase());
  return encoded && Uint8Array.from(atob(encoded), (char) => char.charCodeAt(0));
}
