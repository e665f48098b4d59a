package io.quorate.system.sim;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.contract.AddressScenarios;
import io.quorate.testkit.contract.ChangeScenarios;
import io.quorate.testkit.contract.ClientScenarios;
import io.quorate.testkit.contract.ContradictionScenarios;
import io.quorate.testkit.contract.DepartureScenarios;
import io.quorate.testkit.contract.DirectoryScenarios;
import io.quorate.testkit.contract.MajorityScenarios;
import io.quorate.testkit.contract.SnapshotScenarios;
import io.quorate.testkit.contract.SubscriptionScenarios;
import io.quorate.testkit.contract.TimeScenarios;
import io.quorate.testkit.contract.UpgradeScenarios;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;

/** Runs the scenarios of the testkit under each protocol. For one kind: {@code ./quorate test ScenariosTest.RaftTime}. */
@Order(4)
class ScenariosTest {
    @Nested
    class OmniPaxosAddresses extends AddressScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    class RaftAddresses extends AddressScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    class OmniPaxosChanges extends ChangeScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    class RaftChanges extends ChangeScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    class OmniPaxosClients extends ClientScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    class RaftClients extends ClientScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    class OmniPaxosMajorities extends MajorityScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    class RaftMajorities extends MajorityScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    class OmniPaxosContradictions extends ContradictionScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    class RaftContradictions extends ContradictionScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    class OmniPaxosDepartures extends DepartureScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    class RaftDepartures extends DepartureScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    class OmniPaxosDirectories extends DirectoryScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    class RaftDirectories extends DirectoryScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    class OmniPaxosSnapshots extends SnapshotScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    class RaftSnapshots extends SnapshotScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    class OmniPaxosSubscriptions extends SubscriptionScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    class RaftSubscriptions extends SubscriptionScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    class OmniPaxosTime extends TimeScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    class RaftTime extends TimeScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }

    @Nested
    class OmniPaxosUpgrades extends UpgradeScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.OMNIPAXOS.factory();
        }
    }

    @Nested
    class RaftUpgrades extends UpgradeScenarios {
        @Override
        protected ProtocolFactory factory() {
            return Protocols.RAFT.factory();
        }
    }
}
