// Encrypts the test page's connection: with the node's module, or with a transform of the application's own.

/** The test adds it to every frame that is sent, and looks for it in a capture at the node. */
const MARKING = `
const MARKER = new TextEncoder().encode('MARKER-IN-EVERY-FRAME');
const step = (change) => new TransformStream({ transform(frame, output) {
  frame.data = change(new Uint8Array(frame.data)).buffer;
  output.enqueue(frame);
} });
const mark = () => step((data) => Uint8Array.from([...data, ...MARKER]));
const unmark = () => step((data) => data.slice(0, -MARKER.length));`;

/** Inverts every bit, VP8's key frame flag included. The marker stays clear. */
const INVERTING = `${MARKING}
onrtctransform = ({ transformer: { readable, writable, options } }) => readable.pipeThrough(step((data) => data.map((byte) => ~byte)))
  .pipeThrough(options.sending ? mark() : unmark()).pipeTo(writable);`;

/** Around the module's worker, whose senders have even ids. */
const markingAround = (script) => `import '${script}';${MARKING}
const inner = onrtctransform;
onrtctransform = ({ transformer: { readable, writable, options } }) => {
  if (options.id % 2 === 0) {
    inner({ transformer: { readable: readable.pipeThrough(mark()), writable, options } });
  } else {
    const last = unmark();
    last.readable.pipeTo(writable).catch(() => {});
    inner({ transformer: { readable, writable: last.writable, options } });
  }
};`;

const NativeWorker = Worker;
const workerOf = (text) => new NativeWorker(URL.createObjectURL(new Blob([text], { type: 'text/javascript' })), { type: 'module' });

/** What the module has reported, in order. */
window.statuses = [];

export async function protect(connection, { module, secret, marked }) {
  window.Worker = marked ? function (script) { return workerOf(markingAround(script)); } : NativeWorker;
  const { Encryption } = await import(module);
  window.encryption = await Encryption.create(secret, { onStatus: (status) => statuses.push(status) });
  encryption.protect(connection);
}

/** As applications do it: a receiver gets its transform in the track event. */
export function invert(connection, onTrack) {
  const worker = workerOf(INVERTING);
  connection.on('timeline', ({ type }) => {
    for (const sender of type === 'set-remote-description' ? connection.pc.getSenders() : []) {
      sender.transform ??= new RTCRtpScriptTransform(worker, { sending: true });
    }
  });
  connection.on('track', (event) => {
    event.receiver.transform = new RTCRtpScriptTransform(worker, { sending: false });
    onTrack(event);
  });
}
