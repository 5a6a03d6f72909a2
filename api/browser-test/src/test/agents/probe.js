// For AgentTest: echoes Opus without coding it, until a message tells it to speak or to clear.
import { connect } from 'starling-agent';

const agent = await connect(process.argv[2], process.argv[3], { token: process.argv[4], labels: ['#agent'], sampleRate: 16000 });
await agent.call('starling/Choose');
console.log(agent.connectionId);
let mark;
for await (const event of agent) {
  if (event.type === 'audio' && !mark) {
    agent.sayOpus(event.opus, event.level, { live: true });
  } else if (event.type === 'message' && `${event.data}` === 'speak') {
    agent.say(Int16Array.from({ length: 10 * 16000 }, (_, i) => 10000 * Math.sin(i / 4)));
    mark = agent.mark();
    agent.send(event.label, 'speaking');
  } else if (event.type === 'message') {
    agent.send(event.label, JSON.stringify({ at: Date.now(), dropped: await agent.clear(), played: await mark }));
  }
}
