// Repeats the participant who began to speak last. Usage: node echo.js URL CHANNEL [TOKEN]
import { connect } from 'starling-agent';

const [url, channel, token] = process.argv.slice(2);
const agent = await connect(url, channel, { token, reconnect: true, signaling_notify_metadata: { name: 'Echo' } });
console.log(agent.connectionId);
let speaker;
for await (const event of agent) {
  if (event.speaking || !speaker) speaker = event.speaker;
  if (event.type === 'audio' && event.speaker === speaker) agent.say(event.pcm, { live: true });
}
