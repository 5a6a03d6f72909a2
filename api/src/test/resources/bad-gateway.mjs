// A speech gateway that does wrong what the language code of a request names. Says where it listens as scripts/speech-gateway does.
import http2 from 'node:http2';

const flood = (stream, text) => {
  const more = () => stream.writable && stream.write(text, more);
  more();
};
const faults = {
  status: (stream) => stream.respond({ ':status': 500 }, { endStream: true }),
  mute: (stream) => stream.resume(),
  deaf: (stream) => stream.respond(),
  rubbish: (stream) => { stream.respond(); stream.write('<html>\n'); },
  endless: (stream) => { stream.respond(); flood(stream, 'x'.repeat(1000)); },
  flood: (stream) => { stream.respond(); flood(stream, '{}\n'.repeat(100)); },
  ends: (stream) => { stream.respond(); stream.end('{"n":1}\n'); },
  // As the original's gateway gives up.
  error: (stream) => { stream.respond(); stream.end('{"reason":"no credentials","type":"error"}'); },
  // The whole process stands still, as a machine that is gone.
  frozen: (stream) => { stream.respond(); stream.write('{}\n', () => setImmediate(() => process.kill(process.pid, 'SIGSTOP'))); },
};
const server = http2.createServer().on('stream', (stream, headers) => {
  stream.on('error', () => {});
  faults[headers['sora-audio-streaming-language-code']](stream);
});
server.listen(0, '127.0.0.1', () => console.log(`audio_streaming_url = http://127.0.0.1:${server.address().port}/speech`));
