"""For AgentTest: the same as probe.js."""
import array
import asyncio
import json
import math
import sys
import time

from starling_agent import connect

TONE = array.array("h", (int(10000 * math.sin(i / 4)) for i in range(10 * 16000))).tobytes()


async def main():
    async with connect(*sys.argv[1:], labels=["#agent"], sample_rate=16000) as agent:
        await agent.call("starling/Choose")
        print(agent.connection_id, flush=True)
        mark = None
        async for event in agent:
            if event.type == "audio" and not mark:
                await agent.say_opus(event.opus, event.level, live=True)
            elif event.type == "message" and event.data == b"speak":
                await agent.say(TONE[:1001])
                await agent.say(TONE[1001:])
                mark = asyncio.create_task(agent.mark())
                await agent.send(event.label, "speaking")
            elif event.type == "message":
                await agent.send(event.label, json.dumps({"at": 1000 * time.time(), "dropped": await agent.clear(), "played": await mark}))

asyncio.run(main())
