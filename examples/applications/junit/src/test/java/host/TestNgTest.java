package host;

import static org.testng.Assert.assertEquals;

import org.testng.annotations.Test;

public class TestNgTest {
    @Test
    public void theSumSurvivesTheLossOfTheLeader() {
        assertEquals(Counter.sumAfterFailover(), 42);
    }
}
