"""Repeats the participant who began to speak last. Usage: python echo.py URL CHANNEL [TOKEN]"""
import asyncio
import sys

from starling_agent import connect


async def main():
    async with connect(*sys.argv[1:], reconnect=True, signaling_notify_metadata={"name": "Echo"}) as agent:
        print(agent.connection_id, flush=True)
        speaker = None
        async for event in agent:
            if event.type == "speaking" and event.speaking:
                speaker = event.speaker
            elif event.type == "audio" and event.speaker == (speaker := speaker or event.speaker):
                await agent.say(event.pcm, live=True)

asyncio.run(main())
