// Everything that depends on private members of sora-js-sdk. package.json pins its version, and the tests run the real SDK.

import type { ConnectionBase } from 'sora-js-sdk';

interface Internals {
  soraDataChannels: Record<string, RTCDataChannel | undefined>;
  signaling(socket: WebSocket, redirect?: boolean): Promise<unknown>;
  connectPeerConnection(offer: unknown): Promise<void>;
  handleRPCResponse(response: { error?: { code: number; message: string } }): void;
  clearMonitorSignalingWebSocketEvent(): void;
  signalingTerminate(): void;
  abendPeerConnectionState(title: string): void;
}

/** What the browser has not sent yet on a label. */
export function bufferedBytes(connection: ConnectionBase, label: string): number {
  return (connection as unknown as Internals).soraDataChannels[label]?.bufferedAmount ?? 0;
}

/**
 * Keeps the text of RPC errors, and makes connecting abortable. Without the latter, a `disconnect()` at the wrong moment
 * still joins the channel, or leaves a peer connection and an interval behind.
 */
export function adapt(connection: ConnectionBase, signal: AbortSignal): void {
  const sdk = connection as unknown as Internals;
  const { signaling, connectPeerConnection, handleRPCResponse, abendPeerConnectionState } = sdk;
  sdk.signaling = (socket, redirect) => {
    // reconnect.js has wrapped it too, and removes both wrappers with the first message.
    const { send } = socket;
    socket.send = (connect) => {
      if (signal.aborted) {
        socket.close();
        signal.throwIfAborted();
      }
      send.call(socket, connect);
    };
    return signaling.call(sdk, socket, redirect);
  };
  sdk.connectPeerConnection = async (offer) => {
    await connectPeerConnection.call(sdk, offer);
    if (signal.aborted) {
      sdk.signalingTerminate();
      signal.throwIfAborted();
    }
  };
  sdk.handleRPCResponse = ({ error, ...response }) => handleRPCResponse.call(sdk, { ...response, ...(error && { error: Object.assign(new Error(), error) }) });
  // Firefox is `disconnected` while its rare consent checks get lost, even if media arrives. reconnect.js judges by received packets.
  sdk.abendPeerConnectionState = (title) => {
    if (title !== 'ICE-CONNECTION-STATE-DISCONNECTED-TIMEOUT' || !navigator.userAgent.includes('Firefox')) {
      abendPeerConnectionState.call(sdk, title);
    }
  };
  signal.addEventListener('abort', () => sdk.clearMonitorSignalingWebSocketEvent());
}
