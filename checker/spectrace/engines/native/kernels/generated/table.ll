; made from 84bb0ca083dd1d190b7e256610d55c0175870b6f30088724ab62036afd9af1c1
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @double_table(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 104
  %6 = load i64, ptr %5, align 8
  %7 = getelementptr i8, ptr %0, i64 112
  %8 = load i64, ptr %7, align 8
  %9 = shl nuw i64 1, %8
  %10 = getelementptr i8, ptr %0, i64 120
  %11 = load i64, ptr %10, align 8
  %12 = shl nsw i64 %11, 1
  %13 = add nsw i64 %12, 2
  %14 = tail call i64 @llvm.smin.i64(i64 %13, i64 %9)
  %15 = shl nsw i64 %14, 3
  %16 = icmp sgt i64 %15, %3
  br i1 %16, label %207, label %17
17:
  %18 = icmp sgt i64 %14, 0
  %19 = select i1 %18, i64 %15, i64 0
  %20 = icmp sgt i64 %19, 0
  br i1 %20, label %77, label %21
21:
  %22 = sub i64 %14, %9
  %23 = icmp slt i64 %22, 0
  br i1 %23, label %26, label %24
24:
  %25 = add nsw i64 %8, 1
  br label %32
26:
  %27 = sub nsw i64 0, %22
  %28 = add nsw i64 %8, 1
  %29 = sub nsw i64 63, %8
  %30 = shl i64 64, %28
  %31 = add nsw i64 %30, -1
  br label %87
32:
  %33 = phi i64 [ %25, %24 ], [ %28, %194 ]
  %34 = phi i64 [ 0, %24 ], [ %196, %194 ]
  br i1 %20, label %35, label %75
35:
  %36 = sub nsw i64 63, %8
  %37 = shl i64 64, %33
  %38 = add nsw i64 %37, -1
  br label %198
39:
  %40 = lshr i64 %205, %36
  %41 = shl nsw i64 %40, 6
  %42 = add nsw i64 %41, %6
  %43 = inttoptr i64 %42 to ptr
  %44 = load <16 x i32>, ptr %43, align 64
  %45 = shufflevector <16 x i32> %44, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %46 = icmp eq <8 x i32> %45, zeroinitializer
  %47 = bitcast <8 x i1> %46 to i8
  %48 = icmp eq i8 %47, 0
  br i1 %48, label %49, label %62
49:
  %50 = phi i64 [ %53, %49 ], [ %41, %39 ]
  %51 = phi i64 [ %60, %49 ], [ 0, %39 ]
  %52 = add nsw i64 %50, 64
  %53 = and i64 %52, %38
  %54 = add nsw i64 %53, %6
  %55 = inttoptr i64 %54 to ptr
  %56 = load <16 x i32>, ptr %55, align 64
  %57 = shufflevector <16 x i32> %56, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %58 = icmp eq <8 x i32> %57, zeroinitializer
  %59 = bitcast <8 x i1> %58 to i8
  %60 = add nuw nsw i64 %51, 1
  %61 = icmp eq i8 %59, 0
  br i1 %61, label %49, label %62
62:
  %63 = phi i64 [ %42, %39 ], [ %54, %49 ]
  %64 = phi i64 [ 0, %39 ], [ %60, %49 ]
  %65 = phi i8 [ %47, %39 ], [ %59, %49 ]
  %66 = tail call i8 @llvm.cttz.i8(i8 %65, i1 true)
  %67 = shl nuw nsw i8 %66, 3
  %68 = zext nneg i8 %67 to i64
  %69 = add i64 %63, %68
  %70 = inttoptr i64 %69 to ptr
  store i64 %205, ptr %70, align 8
  %71 = tail call i64 @llvm.smax.i64(i64 %64, i64 %199)
  br label %72
72:
  %73 = phi i64 [ %71, %62 ], [ %199, %198 ]
  %74 = icmp eq i64 %201, %19
  br i1 %74, label %75, label %198
75:
  %76 = phi i64 [ %34, %32 ], [ %73, %72 ]
  store i64 %33, ptr %7, align 8
  store i64 %76, ptr %10, align 8
  br label %207
77:
  %78 = phi i64 [ %79, %77 ], [ 0, %17 ]
  %79 = add nuw nsw i64 %78, 1
  %80 = shl i64 %78, 3
  %81 = add i64 %80, %6
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = add i64 %80, %2
  %85 = inttoptr i64 %84 to ptr
  store i64 %83, ptr %85, align 8
  store i64 0, ptr %82, align 8
  %86 = icmp eq i64 %79, %19
  br i1 %86, label %21, label %77
87:
  %88 = phi i64 [ %9, %26 ], [ %91, %194 ]
  %89 = phi i64 [ 0, %26 ], [ %196, %194 ]
  %90 = phi i64 [ %27, %26 ], [ %92, %194 ]
  %91 = add i64 %88, -1
  %92 = add nsw i64 %90, -1
  %93 = shl nsw i64 %91, 6
  %94 = add nsw i64 %93, %6
  %95 = shl nsw i64 %91, 1
  %96 = shl nsw i64 %91, 7
  %97 = add nsw i64 %96, %6
  %98 = inttoptr i64 %97 to ptr
  %99 = load <16 x i32>, ptr %98, align 64
  %100 = shufflevector <16 x i32> %99, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %101 = icmp eq <8 x i32> %100, zeroinitializer
  %102 = bitcast <8 x i1> %101 to i8
  %103 = zext i8 %102 to i64
  %104 = or disjoint i64 %103, 256
  %105 = tail call i64 @llvm.cttz.i64(i64 %104, i1 true)
  %106 = add nsw i64 %97, 64
  %107 = inttoptr i64 %106 to ptr
  %108 = load <16 x i32>, ptr %107, align 64
  %109 = shufflevector <16 x i32> %108, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %110 = icmp eq <8 x i32> %109, zeroinitializer
  %111 = bitcast <8 x i1> %110 to i8
  %112 = zext i8 %111 to i64
  %113 = or disjoint i64 %112, 256
  %114 = tail call i64 @llvm.cttz.i64(i64 %113, i1 true)
  br label %183
115:
  store i64 0, ptr %191, align 8
  %116 = lshr i64 %192, %29
  %117 = sub nsw i64 %116, %95
  %118 = trunc i64 %116 to i1
  %119 = select i1 %118, i64 %184, i64 %185
  %120 = icmp ugt i64 %117, 1
  %121 = icmp eq i64 %119, 8
  %122 = select i1 %120, i1 true, i1 %121
  br i1 %122, label %123, label %169
123:
  %124 = shl nsw i64 %116, 6
  %125 = add nsw i64 %124, %6
  %126 = inttoptr i64 %125 to ptr
  %127 = load <16 x i32>, ptr %126, align 64
  %128 = shufflevector <16 x i32> %127, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %129 = icmp eq <8 x i32> %128, zeroinitializer
  %130 = bitcast <8 x i1> %129 to i8
  %131 = icmp eq i8 %130, 0
  br i1 %131, label %132, label %145
132:
  %133 = phi i64 [ %136, %132 ], [ %124, %123 ]
  %134 = phi i64 [ %143, %132 ], [ 0, %123 ]
  %135 = add nsw i64 %133, 64
  %136 = and i64 %135, %31
  %137 = add nsw i64 %136, %6
  %138 = inttoptr i64 %137 to ptr
  %139 = load <16 x i32>, ptr %138, align 64
  %140 = shufflevector <16 x i32> %139, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %141 = icmp eq <8 x i32> %140, zeroinitializer
  %142 = bitcast <8 x i1> %141 to i8
  %143 = add nuw nsw i64 %134, 1
  %144 = icmp eq i8 %142, 0
  br i1 %144, label %132, label %145
145:
  %146 = phi i64 [ %125, %123 ], [ %137, %132 ]
  %147 = phi i64 [ 0, %123 ], [ %143, %132 ]
  %148 = phi i8 [ %130, %123 ], [ %142, %132 ]
  %149 = tail call i8 @llvm.cttz.i8(i8 %148, i1 true)
  %150 = shl nuw nsw i8 %149, 3
  %151 = zext nneg i8 %150 to i64
  %152 = add i64 %146, %151
  %153 = inttoptr i64 %152 to ptr
  store i64 %192, ptr %153, align 8
  %154 = tail call i64 @llvm.smax.i64(i64 %147, i64 %186)
  %155 = load <16 x i32>, ptr %98, align 64
  %156 = shufflevector <16 x i32> %155, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %157 = icmp eq <8 x i32> %156, zeroinitializer
  %158 = bitcast <8 x i1> %157 to i8
  %159 = zext i8 %158 to i64
  %160 = or disjoint i64 %159, 256
  %161 = tail call i64 @llvm.cttz.i64(i64 %160, i1 true)
  %162 = load <16 x i32>, ptr %107, align 64
  %163 = shufflevector <16 x i32> %162, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %164 = icmp eq <8 x i32> %163, zeroinitializer
  %165 = bitcast <8 x i1> %164 to i8
  %166 = zext i8 %165 to i64
  %167 = or disjoint i64 %166, 256
  %168 = tail call i64 @llvm.cttz.i64(i64 %167, i1 true)
  br label %178
169:
  %170 = shl nuw nsw i64 %117, 6
  %171 = add nsw i64 %170, %97
  %172 = shl i64 %119, 3
  %173 = add i64 %171, %172
  %174 = inttoptr i64 %173 to ptr
  store i64 %192, ptr %174, align 8
  %175 = add nsw i64 %117, %184
  %176 = add i64 %185, 1
  %177 = sub i64 %176, %117
  br label %178
178:
  %179 = phi i64 [ %154, %145 ], [ %186, %169 ]
  %180 = phi i64 [ %161, %145 ], [ %177, %169 ]
  %181 = phi i64 [ %168, %145 ], [ %175, %169 ]
  %182 = icmp eq i64 %188, 8
  br i1 %182, label %194, label %183
183:
  %184 = phi i64 [ %114, %87 ], [ %181, %178 ]
  %185 = phi i64 [ %105, %87 ], [ %180, %178 ]
  %186 = phi i64 [ 0, %87 ], [ %179, %178 ]
  %187 = phi i64 [ 0, %87 ], [ %188, %178 ]
  %188 = add nuw nsw i64 %187, 1
  %189 = shl i64 %187, 3
  %190 = add i64 %94, %189
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = icmp eq i64 %192, 0
  br i1 %193, label %194, label %115
194:
  %195 = phi i64 [ %179, %178 ], [ %186, %183 ]
  %196 = tail call i64 @llvm.smax.i64(i64 %195, i64 %89)
  %197 = icmp sgt i64 %90, 1
  br i1 %197, label %87, label %32
198:
  %199 = phi i64 [ %34, %35 ], [ %73, %72 ]
  %200 = phi i64 [ 0, %35 ], [ %201, %72 ]
  %201 = add nuw nsw i64 %200, 1
  %202 = shl i64 %200, 3
  %203 = add i64 %202, %2
  %204 = inttoptr i64 %203 to ptr
  %205 = load i64, ptr %204, align 8
  %206 = icmp eq i64 %205, 0
  br i1 %206, label %72, label %39
207:
  %208 = phi i64 [ 0, %75 ], [ %15, %4 ]
  ret i64 %208
}
define i64 @lookup(ptr readonly %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 104
  %5 = load i64, ptr %4, align 8
  %6 = getelementptr i8, ptr %0, i64 112
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %0, i64 80
  %9 = load i64, ptr %8, align 8
  %10 = load i64, ptr %0, align 8
  %11 = getelementptr i8, ptr %0, i64 400
  %12 = load i64, ptr %11, align 8
  %13 = icmp sgt i64 %12, 4
  br i1 %13, label %14, label %105
14:
  %15 = tail call i64 @llvm.usub.sat.i64(i64 %12, i64 12)
  %16 = icmp samesign ult i64 %12, 13
  br i1 %16, label %59, label %17
17:
  %18 = phi i64 [ %57, %17 ], [ 0, %14 ]
  %19 = phi i64 [ %56, %17 ], [ -7046029254386353131, %14 ]
  %20 = shl nsw i64 %18, 3
  %21 = add nsw i64 %20, %2
  %22 = inttoptr i64 %21 to ptr
  %23 = load <8 x i32>, ptr %22, align 8
  %24 = add i64 %21, 32
  %25 = inttoptr i64 %24 to ptr
  %26 = load <8 x i32>, ptr %25, align 8
  %27 = add i64 %21, 64
  %28 = inttoptr i64 %27 to ptr
  %29 = load <8 x i32>, ptr %28, align 8
  %30 = add <8 x i32> %23, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %31 = bitcast <8 x i32> %30 to <4 x i64>
  %32 = bitcast <8 x i32> %30 to <4 x i64>
  %33 = and <4 x i64> %32, splat (i64 4294967295)
  %34 = lshr <4 x i64> %31, splat (i64 32)
  %35 = mul nuw <4 x i64> %33, %34
  %36 = add <8 x i32> %26, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %37 = bitcast <8 x i32> %36 to <4 x i64>
  %38 = bitcast <8 x i32> %36 to <4 x i64>
  %39 = and <4 x i64> %38, splat (i64 4294967295)
  %40 = lshr <4 x i64> %37, splat (i64 32)
  %41 = mul nuw <4 x i64> %39, %40
  %42 = add <8 x i32> %29, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %43 = bitcast <8 x i32> %42 to <4 x i64>
  %44 = bitcast <8 x i32> %42 to <4 x i64>
  %45 = and <4 x i64> %44, splat (i64 4294967295)
  %46 = lshr <4 x i64> %43, splat (i64 32)
  %47 = mul nuw <4 x i64> %45, %46
  %48 = add <4 x i64> %41, %35
  %49 = add <4 x i64> %48, %47
  %50 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %49)
  %51 = xor i64 %50, %19
  %52 = zext i64 %51 to i128
  %53 = mul nuw i128 %52, 15485907386658061715
  %54 = lshr i128 %53, 64
  %55 = xor i128 %54, %53
  %56 = trunc i128 %55 to i64
  %57 = add nuw nsw i64 %18, 12
  %58 = icmp slt i64 %57, %15
  br i1 %58, label %17, label %59
59:
  %60 = phi i64 [ -7046029254386353131, %14 ], [ %56, %17 ]
  %61 = shl nsw i64 %15, 3
  %62 = add nsw i64 %61, %2
  %63 = sub nsw i64 %12, %15
  %64 = inttoptr i64 %62 to ptr
  %65 = load <8 x i32>, ptr %64, align 8
  %66 = shl i64 %63, 2
  %67 = and i64 %66, -8
  %68 = add i64 %62, -16
  %69 = add i64 %68, %67
  %70 = inttoptr i64 %69 to ptr
  %71 = load <8 x i32>, ptr %70, align 8
  %72 = shl i64 %12, 3
  %73 = add i64 %2, -32
  %74 = add i64 %73, %72
  %75 = inttoptr i64 %74 to ptr
  %76 = load <8 x i32>, ptr %75, align 8
  %77 = add <8 x i32> %65, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %78 = bitcast <8 x i32> %77 to <4 x i64>
  %79 = bitcast <8 x i32> %77 to <4 x i64>
  %80 = and <4 x i64> %79, splat (i64 4294967295)
  %81 = lshr <4 x i64> %78, splat (i64 32)
  %82 = mul nuw <4 x i64> %80, %81
  %83 = add <8 x i32> %71, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %84 = bitcast <8 x i32> %83 to <4 x i64>
  %85 = bitcast <8 x i32> %83 to <4 x i64>
  %86 = and <4 x i64> %85, splat (i64 4294967295)
  %87 = lshr <4 x i64> %84, splat (i64 32)
  %88 = mul nuw <4 x i64> %86, %87
  %89 = add <8 x i32> %76, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %90 = bitcast <8 x i32> %89 to <4 x i64>
  %91 = bitcast <8 x i32> %89 to <4 x i64>
  %92 = and <4 x i64> %91, splat (i64 4294967295)
  %93 = lshr <4 x i64> %90, splat (i64 32)
  %94 = mul nuw <4 x i64> %92, %93
  %95 = add <4 x i64> %88, %82
  %96 = add <4 x i64> %95, %94
  %97 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %96)
  %98 = xor i64 %97, %60
  %99 = zext i64 %98 to i128
  %100 = mul nuw i128 %99, 15485907386658061715
  %101 = lshr i128 %100, 64
  %102 = xor i128 %101, %100
  %103 = trunc i128 %102 to i64
  %104 = and i64 %12, 1
  br label %165
105:
  %106 = add nsw i64 %12, -1
  %107 = icmp slt i64 %12, 2
  br i1 %107, label %108, label %133
108:
  %109 = phi i64 [ -7046029254386353131, %133 ], [ -7046029254386353131, %105 ], [ %163, %143 ]
  %110 = and i64 %12, 1
  %111 = icmp eq i64 %110, 0
  br i1 %111, label %118, label %112
112:
  %113 = shl i64 %106, 3
  %114 = add i64 %113, %2
  %115 = inttoptr i64 %114 to ptr
  %116 = load i64, ptr %115, align 8
  %117 = xor i64 %116, %109
  br label %118
118:
  %119 = phi i64 [ %117, %112 ], [ %109, %108 ]
  %120 = lshr i64 %119, 32
  %121 = xor i64 %120, %119
  %122 = mul i64 %121, -2960836687051489901
  %123 = lshr i64 %122, 32
  %124 = xor i64 %123, %122
  %125 = mul i64 %124, -2960836687051489901
  %126 = lshr i64 %125, 32
  %127 = xor i64 %126, %125
  %128 = tail call i64 @llvm.usub.sat.i64(i64 %12, i64 12)
  %129 = shl nsw i64 %128, 3
  %130 = add nsw i64 %129, %2
  %131 = sub nsw i64 %12, %128
  %132 = inttoptr i64 %130 to ptr
  br label %165
133:
  %134 = and i64 %106, -9223372036854775807
  %135 = icmp eq i64 %134, 1
  %136 = icmp ne i64 %12, 2
  %137 = zext i1 %136 to i64
  %138 = zext i1 %135 to i64
  %139 = add nuw nsw i64 %138, %137
  %140 = icmp eq i64 %139, 0
  br i1 %140, label %108, label %141
141:
  %142 = add i64 %2, 8
  br label %143
143:
  %144 = phi i64 [ -7046029254386353131, %141 ], [ %163, %143 ]
  %145 = phi i64 [ 0, %141 ], [ %148, %143 ]
  %146 = phi i64 [ %139, %141 ], [ %147, %143 ]
  %147 = add nsw i64 %146, -1
  %148 = add nuw nsw i64 %145, 2
  %149 = shl i64 %145, 3
  %150 = add i64 %149, %2
  %151 = inttoptr i64 %150 to ptr
  %152 = load i64, ptr %151, align 8
  %153 = xor i64 %152, -2960836687051489901
  %154 = add i64 %142, %149
  %155 = inttoptr i64 %154 to ptr
  %156 = load i64, ptr %155, align 8
  %157 = xor i64 %156, %144
  %158 = zext i64 %153 to i128
  %159 = zext i64 %157 to i128
  %160 = mul nuw i128 %159, %158
  %161 = lshr i128 %160, 64
  %162 = xor i128 %161, %160
  %163 = trunc i128 %162 to i64
  %164 = icmp samesign ugt i64 %146, 1
  br i1 %164, label %143, label %108
165:
  %166 = phi ptr [ %132, %118 ], [ %64, %59 ]
  %167 = phi i64 [ %131, %118 ], [ %63, %59 ]
  %168 = phi i64 [ %130, %118 ], [ %62, %59 ]
  %169 = phi i64 [ %129, %118 ], [ %61, %59 ]
  %170 = phi i64 [ %128, %118 ], [ %15, %59 ]
  %171 = phi i64 [ %110, %118 ], [ %104, %59 ]
  %172 = phi i64 [ %127, %118 ], [ %103, %59 ]
  %173 = or i64 %172, 4294967296
  %174 = shl i64 64, %7
  %175 = add nsw i64 %174, -1
  %176 = sub nsw i64 64, %7
  %177 = lshr i64 %173, %176
  %178 = shl nsw i64 %177, 6
  %179 = lshr i64 %173, 32
  %180 = trunc nuw i64 %179 to i32
  %181 = insertelement <8 x i32> poison, i32 %180, i64 0
  %182 = shufflevector <8 x i32> %181, <8 x i32> poison, <8 x i32> zeroinitializer
  %183 = shl nsw i64 %10, 3
  %184 = icmp sgt i64 %12, 3
  %185 = and i64 %12, 2
  %186 = icmp eq i64 %185, 0
  %187 = inttoptr i64 %2 to ptr
  %188 = icmp eq i64 %171, 0
  %189 = icmp sgt i64 %170, 0
  %190 = add nsw i64 %167, -4
  %191 = shl i64 %190, 2
  %192 = and i64 %191, -8
  %193 = shl i64 %190, 3
  %194 = add i64 %192, %168
  %195 = inttoptr i64 %194 to ptr
  %196 = add i64 %193, %168
  %197 = inttoptr i64 %196 to ptr
  br label %198
198:
  %199 = phi i64 [ %178, %165 ], [ %308, %306 ]
  %200 = add nsw i64 %199, %5
  %201 = inttoptr i64 %200 to ptr
  %202 = load <16 x i32>, ptr %201, align 64
  %203 = shufflevector <16 x i32> %202, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %204 = icmp eq <8 x i32> %203, %182
  %205 = bitcast <8 x i1> %204 to i8
  %206 = icmp eq i8 %205, 0
  br i1 %206, label %302, label %207
207:
  %208 = zext i8 %205 to i64
  br label %209
209:
  %210 = phi i64 [ %300, %298 ], [ %208, %207 ]
  %211 = tail call i64 @llvm.cttz.i64(i64 %210, i1 false)
  %212 = shl nuw nsw i64 %211, 3
  %213 = add i64 %212, %200
  %214 = inttoptr i64 %213 to ptr
  %215 = load i64, ptr %214, align 8
  %216 = and i64 %215, 4294967295
  %217 = add nsw i64 %216, -1
  %218 = mul nsw i64 %183, %217
  %219 = add nsw i64 %218, %9
  br i1 %184, label %220, label %277
220:
  br i1 %189, label %221, label %254
221:
  %222 = phi i64 [ %251, %221 ], [ 0, %220 ]
  %223 = phi i64 [ %252, %221 ], [ 0, %220 ]
  %224 = shl nsw i64 %223, 3
  %225 = add nsw i64 %224, %219
  %226 = add nsw i64 %224, %2
  %227 = inttoptr i64 %225 to ptr
  %228 = load <4 x i64>, ptr %227, align 8
  %229 = add i64 %225, 32
  %230 = inttoptr i64 %229 to ptr
  %231 = load <4 x i64>, ptr %230, align 8
  %232 = add i64 %225, 64
  %233 = inttoptr i64 %232 to ptr
  %234 = load <4 x i64>, ptr %233, align 8
  %235 = inttoptr i64 %226 to ptr
  %236 = load <4 x i64>, ptr %235, align 8
  %237 = add i64 %226, 32
  %238 = inttoptr i64 %237 to ptr
  %239 = load <4 x i64>, ptr %238, align 8
  %240 = add i64 %226, 64
  %241 = inttoptr i64 %240 to ptr
  %242 = load <4 x i64>, ptr %241, align 8
  %243 = icmp ne <4 x i64> %228, %236
  %244 = icmp ne <4 x i64> %231, %239
  %245 = or <4 x i1> %243, %244
  %246 = icmp ne <4 x i64> %234, %242
  %247 = or <4 x i1> %245, %246
  %248 = bitcast <4 x i1> %247 to i4
  %249 = icmp ne i4 %248, 0
  %250 = zext i1 %249 to i64
  %251 = or i64 %222, %250
  %252 = add nuw nsw i64 %223, 12
  %253 = icmp slt i64 %252, %170
  br i1 %253, label %221, label %254
254:
  %255 = phi i64 [ 0, %220 ], [ %251, %221 ]
  %256 = add nsw i64 %219, %169
  %257 = inttoptr i64 %256 to ptr
  %258 = load <4 x i64>, ptr %257, align 8
  %259 = add i64 %256, %192
  %260 = inttoptr i64 %259 to ptr
  %261 = load <4 x i64>, ptr %260, align 8
  %262 = add i64 %256, %193
  %263 = inttoptr i64 %262 to ptr
  %264 = load <4 x i64>, ptr %263, align 8
  %265 = load <4 x i64>, ptr %166, align 8
  %266 = load <4 x i64>, ptr %195, align 8
  %267 = load <4 x i64>, ptr %197, align 8
  %268 = icmp ne <4 x i64> %258, %265
  %269 = icmp ne <4 x i64> %261, %266
  %270 = or <4 x i1> %268, %269
  %271 = icmp ne <4 x i64> %264, %267
  %272 = or <4 x i1> %270, %271
  %273 = bitcast <4 x i1> %272 to i4
  %274 = icmp ne i4 %273, 0
  %275 = zext i1 %274 to i64
  %276 = or i64 %255, %275
  br label %309
277:
  br i1 %186, label %285, label %278
278:
  %279 = inttoptr i64 %219 to ptr
  %280 = load <2 x i64>, ptr %279, align 8
  %281 = load <2 x i64>, ptr %187, align 8
  %282 = icmp ne <2 x i64> %280, %281
  %283 = bitcast <2 x i1> %282 to i2
  %284 = zext i2 %283 to i64
  br label %285
285:
  %286 = phi i64 [ %284, %278 ], [ 0, %277 ]
  %287 = phi i64 [ 16, %278 ], [ 0, %277 ]
  br i1 %188, label %309, label %288
288:
  %289 = add i64 %287, %219
  %290 = inttoptr i64 %289 to ptr
  %291 = load i64, ptr %290, align 8
  %292 = add i64 %287, %2
  %293 = inttoptr i64 %292 to ptr
  %294 = load i64, ptr %293, align 8
  %295 = icmp ne i64 %291, %294
  %296 = zext i1 %295 to i64
  %297 = or i64 %286, %296
  br label %309
298:
  %299 = add nsw i64 %210, -1
  %300 = and i64 %299, %210
  %301 = icmp eq i64 %300, 0
  br i1 %301, label %302, label %209
302:
  %303 = icmp eq <8 x i32> %203, zeroinitializer
  %304 = bitcast <8 x i1> %303 to i8
  %305 = icmp eq i8 %304, 0
  br i1 %305, label %306, label %312
306:
  %307 = add nsw i64 %199, 64
  %308 = and i64 %307, %175
  br label %198
309:
  %310 = phi i64 [ %276, %254 ], [ %297, %288 ], [ %286, %285 ]
  %311 = icmp eq i64 %310, 0
  br i1 %311, label %312, label %298
312:
  %313 = phi i64 [ %217, %309 ], [ -1, %302 ]
  ret i64 %313
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
