package starling.api.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import starling.api.start.JvmMemory.Machine;

class JvmMemoryTest {
    @ParameterizedTest
    @CsvSource({"2, 8192, 5000, 1024, 32", "1, 1024, 5000, 512, 32", "1, 256, 5000, 256, 32", "2, 8192, 100, 712, 32",
            "8, 16384, 5000, 1624, 64", "24, 65536, 5000, 3224, 192", "24, 4096, 5000, 2048, 192",
            "64, 262144, 50000, 10032, 256"})
    void shouldChooseByCoresMemoryAndConnections(int cores, long memoryMib, int connections, long heap, long young) {
        assertEquals(new JvmMemory(heap, young), JvmMemory.of(new Machine(cores, memoryMib), connections));
    }

    @Test
    void shouldSayWhatItWasChosenBy() {
        Machine machine = new Machine(2, 8192);

        assertEquals("heap 1024 MiB, chosen by cores = 2, memory = 8192 MiB,"
                + " max_connections = 5000", JvmMemory.text(1024, machine, 5000));
        assertEquals(
                "heap 4096 MiB, given by the operator (it would be 1024 MiB"
                        + " by cores = 2, memory = 8192 MiB, max_connections = 5000)",
                JvmMemory.text(4096, machine, 5000));
    }

    @Test
    void shouldSeeItsOwnProcess() {
        assertTrue(JvmMemory.currentHeapMib() >= Runtime.getRuntime().maxMemory() >> 20);
        assertTrue(Machine.current().memoryMib() > 0);
    }
}
