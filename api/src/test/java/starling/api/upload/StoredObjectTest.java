package starling.api.upload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredObjectTest {
    /** Of "abc", RFC 1321 A.5. */
    private static final String MD5 = "900150983cd24fb0d6963f7d28e17f72";
    private static final String OTHER = "00000000000000000000000000000000";

    @ParameterizedTest
    @CsvSource({"3," + MD5 + ",'',false,true", "4," + MD5 + "," + MD5 + ",false,false",
            "3," + OTHER + "," + MD5 + ",false,false", "3," + OTHER + "," + MD5 + ",true,true",
            "3," + OTHER + ",'',true,false", "3,opaque," + MD5 + ",false,true", "3,opaque," + OTHER + ",false,false"})
    void shouldBelieveItsOwnClaimOnlyWhereTheTagIsNoChecksum(long size, String tag, String claimed, boolean encrypted,
            boolean same, @TempDir Path directory) throws Exception {
        try (FileChannel file = FileChannel.open(Files.writeString(directory.resolve("file"), "abc"))) {
            assertEquals(same, new StoredObject(size, tag, claimed, encrypted).is(new Checksums(file)));
        }
    }
}
