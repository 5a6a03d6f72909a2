/** Repair of audio on lossy networks: redundancy (RED), the order of retransmitted packets, and when each is used. */
package starling.core.audio;
