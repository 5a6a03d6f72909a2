// A backend of GeneratedClientTest: prints a line for each call. Arguments: the channel's node, another node, the token.
import * as byHeader from "./by_header";
import { Configuration, ConfigurationParameters, ResponseError, StarlingApi } from "./client";

declare const process: { argv: string[] };
const [owner, other, accessToken] = process.argv.slice(2);
const channelId = "typescript";

const connect = (basePath: string, more: ConfigurationParameters) => new StarlingApi(new Configuration({ basePath, ...more }));
const push = async (client: StarlingApi, n: number) => (await client.pushChannel({ channelId, data: { n } })).data.n;
const refusal = (call: Promise<unknown>) =>
  call.catch(async ({ response }: ResponseError) => `${response.status} ${(await response.json()).error_type}`);

async function fetchApi(url: RequestInfo | URL, init?: RequestInit, hops = 3): Promise<Response> {
  const answer = await fetch(url, { ...init, redirect: "manual" });
  return answer.status === 307 && hops > 0 ? fetchApi(answer.headers.get("location")!, init, hops - 1) : answer;
}

async function main() {
  const api = connect(owner, { accessToken });
  console.log("parameters", await push(api, 1));
  const rules = [[{ field: "kind", operator: "is_in", values: ["video"] }]];
  const made = await api.createChannelForwardingFilter({ channelId, action: "block", rules });
  console.log("objects", JSON.stringify(made).includes("video"));
  console.log("no body", (await api.getMode()).mode);
  console.log("body left out", (await api.listSessions()).length > 0);
  console.log("refused", await refusal(api.disconnectConnection({ channelId, connectionId: "0".repeat(26) })));
  console.log("no token", await refusal(connect(owner, {}).getMode()));
  console.log("token dropped", await refusal(push(connect(other, { accessToken }), 0)));
  console.log("redirected", await push(connect(other, { accessToken, fetchApi }), 2));

  const plain = new byHeader.DefaultApi(new byHeader.Configuration({ basePath: owner, accessToken }));
  const pushed = await plain.sora20160711PushChannel("Sora_20160711.PushChannel", { channelId, data: { n: 3 } });
  console.log("by header", pushed.data.n);
}

// Never called: the compiler has to refuse it.
// @ts-expect-error
const wrongType = (api: StarlingApi) => api.pushChannel({ channelId: 1, data: {} });

main();
