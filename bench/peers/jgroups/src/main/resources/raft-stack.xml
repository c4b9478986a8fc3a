<!-- SPDX-License-Identifier: Apache-2.0 -->
<config xmlns="urn:org:jgroups">
  <TCP bind_addr="127.0.0.1" bind_port="${port}" port_range="0" tcp_nodelay="true" diag.enabled="false"/>
  <TCPPING initial_hosts="${hosts}" port_range="0"/>
  <MERGE3 min_interval="1000" max_interval="3000"/>
  <FD_ALL3/>
  <VERIFY_SUSPECT2/>
  <pbcast.NAKACK2 use_mcast_xmit="false"/>
  <UNICAST3/>
  <pbcast.STABLE/>
  <raft.NO_DUPES/>
  <pbcast.GMS/>
  <MFC/>
  <UFC/>
  <FRAG2/>
  <raft.ELECTION/>
  <raft.RAFT members="m0,m1,m2" raft_id="${member}" log_dir="." log_use_fsync="true"
             log_class="org.jgroups.protocols.raft.FileBasedLog"/>
  <raft.REDIRECT/>
</config>
