"""The FastAPI example, with a webhook that keeps a voice agent in each channel that has people."""

import asyncio
import os

import bot
import meeting
from fastapi import FastAPI, Request
from starling_server import ApiError, WebhookError

AGENT = "agent"
REJOIN_SECONDS = 5
agents: dict[str, asyncio.Task[None]] = {}
checks: set[asyncio.Task[None]] = set()  # asyncio does not keep its tasks alive

app = FastAPI(exception_handlers={WebhookError: meeting.report})


@app.post("/webhook")
async def webhook(request: Request) -> None:
    event = meeting.webhooks.event(await request.body(), request.headers)
    if event["type"] == "connection.created" and event["client_id"] != AGENT and event["channel_id"] not in agents:
        agents[event["channel_id"]] = asyncio.create_task(run_agent(event["channel_id"]))
    # The agent's own connection counts too, because this event can be repeated, or arrive after the person has left.
    if event["type"] == "connection.created" or event["type"] == "connection.destroyed":
        checks.add(check := asyncio.create_task(end_if_alone(event["channel_id"])))
        check.add_done_callback(checks.discard)


async def run_agent(channel: str) -> None:
    token = meeting.tokens.sign({"channel_id": channel, "sub": AGENT, "name": "Agent"}, 24 * 3600)
    try:
        print("Agent started in", channel, flush=True)
        await bot.run(os.environ["SIGNALING_URL"], channel, token)
    finally:
        print("Agent ended in", channel, flush=True)
        if agents.get(channel) is asyncio.current_task():
            del agents[channel]


async def end_if_alone(channel: str) -> None:
    """Asks the API instead of counting events. It waits first, because a person whose node has failed comes back."""
    await asyncio.sleep(REJOIN_SECONDS)
    while channel in agents:
        try:
            if all(each["client_id"] == AGENT for each in await meeting.api.list_channel_connections(channel_id=channel)) and channel in agents:
                agents.pop(channel).cancel()
            return
        except ApiError as error:
            print(error, flush=True)
            await asyncio.sleep(REJOIN_SECONDS)


app.mount("/", meeting.app)
