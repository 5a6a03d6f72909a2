// For AgentTest: listens to one speaker for 15 s, and prints the percentage of the audio that did not arrive.
import { connect } from 'starling-agent';

const agent = await connect(process.argv[2], process.argv[3], { role: 'recvonly' });
let first;
let heard = 0;
for await (const { type, timestamp, pcm } of agent) {
  if (type !== 'audio') continue;
  first ??= timestamp;
  const spoken = (timestamp - first) >>> 0;
  if (spoken >= 15 * 48000) {
    console.log((100 * (1 - heard / spoken)).toFixed(2));
    agent.close();
  }
  heard += pcm.length;
}
