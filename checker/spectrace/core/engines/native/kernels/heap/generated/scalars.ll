; made from 378eff58c3a8f7b65d93afce165b9351b46875e7466a6a378e42e1ba0dddbf1d
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
@0 = private constant [4 x i64] [i64 297750249798, i64 1163219540, i64 435728179558, i64 1702195828], align 8
@1 = private constant [6 x i64] [i64 34, i64 92, i64 110, i64 116, i64 114, i64 102], align 8
@2 = private constant [6 x i64] [i64 34, i64 92, i64 10, i64 9, i64 13, i64 12], align 8
@3 = private constant [7 x i64] [i64 -5, i64 -2, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
@4 = private constant [7 x i64] [i64 5, i64 0, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
@5 = private constant [7 x i64] [i64 -5, i64 0, i64 -1, i64 0, i64 -4, i64 0, i64 -3], align 8
@6 = private constant [7 x i64] [i64 5, i64 2, i64 1, i64 0, i64 4, i64 0, i64 3], align 8
define internal fastcc void @7(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = shl i64 %3, 32
  %6 = xor i64 %5, -7046029254386353131
  %7 = icmp sgt i64 %3, 3
  br i1 %7, label %8, label %31
8:
  %9 = add i64 %2, 8
  br label %10
10:
  %11 = phi i64 [ %27, %10 ], [ %6, %8 ]
  %12 = phi i64 [ %28, %10 ], [ 0, %8 ]
  %13 = shl i64 %12, 2
  %14 = add i64 %13, %2
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 4
  %17 = xor i64 %16, -6884282663029611473
  %18 = add i64 %9, %13
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 4
  %21 = xor i64 %20, %11
  %22 = zext i64 %17 to i128
  %23 = zext i64 %21 to i128
  %24 = mul nuw i128 %23, %22
  %25 = lshr i128 %24, 64
  %26 = xor i128 %25, %24
  %27 = trunc i128 %26 to i64
  %28 = add nuw nsw i64 %12, 4
  %29 = add nuw nsw i64 %12, 8
  %30 = icmp sgt i64 %29, %3
  br i1 %30, label %31, label %10
31:
  %32 = phi i64 [ %6, %4 ], [ %27, %10 ]
  %33 = phi i64 [ 0, %4 ], [ %28, %10 ]
  %34 = icmp slt i64 %33, %3
  br i1 %34, label %35, label %143
35:
  %36 = phi i64 [ %48, %35 ], [ %32, %31 ]
  %37 = phi i64 [ %49, %35 ], [ %33, %31 ]
  %38 = shl i64 %37, 2
  %39 = add i64 %38, %2
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = zext i32 %41 to i64
  %43 = xor i64 %36, %42
  %44 = zext i64 %43 to i128
  %45 = mul nuw i128 %44, 15485907386658061715
  %46 = lshr i128 %45, 64
  %47 = xor i128 %46, %45
  %48 = trunc i128 %47 to i64
  %49 = add nuw nsw i64 %37, 1
  %50 = icmp eq i64 %49, %3
  br i1 %50, label %143, label %35
51:
  %52 = phi i64 [ %150, %143 ], [ %142, %138 ]
  %53 = phi i64 [ %154, %143 ], [ %141, %138 ]
  %54 = inttoptr i64 %53 to ptr
  %55 = load atomic i64, ptr %54 acquire, align 8
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %57, label %100
57:
  %58 = cmpxchg ptr %156, i64 0, i64 1 acq_rel acquire, align 8
  %59 = extractvalue { i64, i1 } %58, 1
  br i1 %59, label %63, label %60
60:
  %61 = cmpxchg ptr %156, i64 0, i64 1 acq_rel acquire, align 8
  %62 = extractvalue { i64, i1 } %61, 1
  br i1 %62, label %63, label %60
63:
  %64 = load i64, ptr %158, align 8
  %65 = load i64, ptr %159, align 8
  %66 = add nsw i64 %64, %162
  %67 = load i64, ptr %164, align 8
  %68 = icmp sgt i64 %66, %67
  br i1 %68, label %89, label %69
69:
  %70 = load i64, ptr %166, align 8
  %71 = icmp slt i64 %65, %70
  br i1 %71, label %72, label %89
72:
  %73 = load i64, ptr %54, align 8
  %74 = icmp eq i64 %73, 0
  br i1 %74, label %75, label %89
75:
  %76 = trunc i64 %65 to i32
  %77 = add i64 %64, 32
  %78 = inttoptr i64 %77 to ptr
  store i32 %76, ptr %78, align 4
  %79 = add i64 %64, 36
  %80 = inttoptr i64 %79 to ptr
  store i32 %167, ptr %80, align 4
  br i1 %168, label %83, label %81
81:
  %82 = add i64 %64, 40
  br label %90
83:
  %84 = xor i64 %65, -1
  %85 = shl i64 %84, 3
  %86 = add i64 %85, %1
  %87 = inttoptr i64 %86 to ptr
  store i64 %64, ptr %87, align 8
  store i64 %66, ptr %158, align 8
  %88 = add nsw i64 %65, 1
  store atomic i64 %88, ptr %159 release, align 8
  store atomic i64 %64, ptr %54 release, align 8
  br label %89
89:
  store atomic i64 0, ptr %156 release, align 8
  br label %100
90:
  %91 = phi i64 [ 0, %81 ], [ %92, %90 ]
  %92 = add nuw nsw i64 %91, 1
  %93 = shl i64 %91, 2
  %94 = add i64 %93, %2
  %95 = inttoptr i64 %94 to ptr
  %96 = load i32, ptr %95, align 4
  %97 = add i64 %82, %93
  %98 = inttoptr i64 %97 to ptr
  store i32 %96, ptr %98, align 4
  %99 = icmp eq i64 %3, %92
  br i1 %99, label %83, label %90
100:
  %101 = load atomic i64, ptr %54 acquire, align 8
  %102 = icmp eq i64 %101, 0
  br i1 %102, label %103, label %105
103:
  %104 = phi i64 [ %137, %133 ], [ -1, %100 ]
  store i64 %104, ptr %0, align 8
  ret void
105:
  %106 = add i64 %101, 36
  %107 = inttoptr i64 %106 to ptr
  %108 = load i32, ptr %107, align 4
  %109 = zext i32 %108 to i64
  %110 = icmp eq i64 %3, %109
  br i1 %110, label %111, label %138
111:
  %112 = add nsw i64 %101, 40
  br label %113
113:
  %114 = phi i64 [ 0, %111 ], [ %131, %130 ]
  %115 = shl nsw i64 %114, 2
  %116 = add nsw i64 %112, %115
  %117 = add nsw i64 %115, %2
  %118 = inttoptr i64 %116 to ptr
  %119 = load <8 x i32>, ptr %118, align 4
  %120 = inttoptr i64 %117 to ptr
  %121 = load <8 x i32>, ptr %120, align 4
  %122 = icmp ne <8 x i32> %119, %121
  %123 = bitcast <8 x i1> %122 to i8
  %124 = icmp eq i8 %123, 0
  br i1 %124, label %130, label %125
125:
  %126 = tail call i8 @llvm.cttz.i8(i8 %123, i1 true)
  %127 = zext nneg i8 %126 to i64
  %128 = or disjoint i64 %114, %127
  %129 = icmp slt i64 %128, %3
  br i1 %129, label %138, label %133
130:
  %131 = add nuw nsw i64 %114, 8
  %132 = icmp slt i64 %131, %3
  br i1 %132, label %113, label %133
133:
  %134 = add i64 %101, 32
  %135 = inttoptr i64 %134 to ptr
  %136 = load i32, ptr %135, align 4
  %137 = zext i32 %136 to i64
  br label %103
138:
  %139 = shl nuw nsw i64 %52, 3
  %140 = and i64 %139, 24
  %141 = add nsw i64 %101, %140
  %142 = lshr i64 %52, 2
  br label %51
143:
  %144 = phi i64 [ %32, %31 ], [ %48, %35 ]
  %145 = zext i64 %144 to i128
  %146 = mul nuw i128 %145, 15485907386658061715
  %147 = lshr i128 %146, 64
  %148 = xor i128 %147, %146
  %149 = trunc i128 %148 to i64
  %150 = and i64 %149, 4294967295
  %151 = lshr i64 %149, 13
  %152 = and i64 %151, 524280
  %153 = add i64 %1, 64
  %154 = add i64 %153, %152
  %155 = add i64 %1, 32
  %156 = inttoptr i64 %155 to ptr
  %157 = add i64 %1, 8
  %158 = inttoptr i64 %157 to ptr
  %159 = inttoptr i64 %1 to ptr
  %160 = shl i64 %3, 2
  %161 = add i64 %160, 47
  %162 = and i64 %161, -8
  %163 = add i64 %1, 16
  %164 = inttoptr i64 %163 to ptr
  %165 = add i64 %1, 24
  %166 = inttoptr i64 %165 to ptr
  %167 = trunc i64 %3 to i32
  %168 = icmp slt i64 %3, 1
  br label %51
}
define i64 @rank_atom(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @7(ptr %4, i64 %0, i64 %1, i64 %2)
  %5 = load i64, ptr %4, align 8
  ret i64 %5
}
define i64 @calculate_any(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = and i64 %2, 1
  %7 = icmp ne i64 %6, 0
  %8 = and i64 %2, 255
  %9 = icmp eq i64 %8, 10
  %10 = or i1 %7, %9
  br i1 %10, label %11, label %17
11:
  %12 = and i64 %3, 1
  %13 = icmp ne i64 %12, 0
  %14 = and i64 %3, 255
  %15 = icmp eq i64 %14, 10
  %16 = or i1 %13, %15
  br i1 %16, label %22, label %17
17:
  %18 = add i64 %0, 40
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = or i64 %20, 1
  store i64 %21, ptr %19, align 8
  br label %205
22:
  br i1 %7, label %23, label %26
23:
  %24 = shl i64 %2, 32
  %25 = ashr i64 %24, 33
  br label %156
26:
  %27 = ashr i64 %2, 32
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %29, label %156
29:
  %30 = add i64 %0, 32
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = add i64 %32, 200
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = lshr i64 %2, 8
  %37 = xor i64 %36, -1
  %38 = shl nsw i64 %37, 3
  %39 = add i64 %35, %38
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = add nsw i64 %41, 40
  %43 = inttoptr i64 %42 to ptr
  %44 = load i32, ptr %43, align 4
  %45 = sext i32 %44 to i64
  br label %156
46:
  %47 = sub nsw i64 %157, %182
  br label %205
48:
  %49 = add nsw i64 %182, %157
  br label %104
50:
  %51 = sub nsw i64 %157, %182
  br label %104
52:
  %53 = mul nsw i64 %182, %157
  br label %104
54:
  %55 = icmp eq i64 %183, 3
  %56 = icmp sgt i64 %182, 0
  %57 = select i1 %55, i1 %56, i1 false
  br i1 %57, label %74, label %58
58:
  %59 = icmp eq i64 %183, 4
  %60 = select i1 %59, i1 %56, i1 false
  br i1 %60, label %83, label %61
61:
  switch i64 %183, label %184 [
    i64 5, label %62
    i64 6, label %64
    i64 7, label %66
    i64 8, label %68
  ]
62:
  %63 = and i64 %182, %157
  br label %104
64:
  %65 = or i64 %182, %157
  br label %104
66:
  %67 = xor i64 %182, %157
  br label %104
68:
  %69 = and i64 %157, 4294967295
  %70 = and i64 %182, 31
  %71 = lshr i64 %69, %70
  %72 = shl nuw i64 %71, 32
  %73 = ashr exact i64 %72, 32
  br label %104
74:
  %75 = trunc nsw i64 %157 to i32
  %76 = trunc nuw nsw i64 %182 to i32
  %77 = sdiv i32 %75, %76
  %78 = sext i32 %77 to i64
  %79 = srem i32 %75, %76
  %80 = ashr i32 %79, 31
  %81 = sext i32 %80 to i64
  %82 = add nsw i64 %81, %78
  br label %104
83:
  %84 = trunc nsw i64 %157 to i32
  %85 = trunc nuw nsw i64 %182 to i32
  %86 = srem i32 %84, %85
  %87 = sext i32 %86 to i64
  %88 = xor i64 %182, %87
  %89 = icmp slt i64 %88, 0
  %90 = select i1 %89, i64 %182, i64 0
  %91 = add nsw i64 %90, %87
  br label %104
92:
  %93 = icmp ne i64 %183, 9
  %94 = select i1 %93, i1 true, i1 %185
  %95 = or i64 %182, %157
  %96 = icmp eq i64 %95, 0
  %97 = select i1 %94, i1 true, i1 %96
  br i1 %97, label %109, label %98
98:
  %99 = icmp eq i64 %182, 0
  br i1 %99, label %114, label %100
100:
  %101 = and i64 %182, 1
  %102 = or disjoint i64 %101, 32
  %103 = tail call i64 @llvm.umin.i64(i64 %102, i64 %182)
  br label %196
104:
  %105 = phi i64 [ %195, %187 ], [ %73, %68 ], [ %49, %48 ], [ %51, %50 ], [ %53, %52 ], [ %82, %74 ], [ %91, %83 ], [ %63, %62 ], [ %65, %64 ], [ %67, %66 ], [ %203, %196 ]
  %106 = trunc nsw i64 %105 to i32
  %107 = add i64 %105, 2147483648
  %108 = icmp ult i64 %107, 4294967296
  br i1 %108, label %114, label %109
109:
  %110 = add i64 %0, 40
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = or i64 %112, 1
  store i64 %113, ptr %111, align 8
  br label %205
114:
  %115 = phi i32 [ %106, %104 ], [ 1, %98 ]
  %116 = phi i64 [ %105, %104 ], [ 1, %98 ]
  %117 = and i64 %1, 16
  %118 = icmp ne i64 %117, 0
  %119 = tail call i64 @llvm.abs.i64(i64 %116, i1 true)
  %120 = icmp samesign ugt i64 %119, 1073741823
  %121 = select i1 %118, i1 %120, i1 false
  br i1 %121, label %122, label %125
122:
  %123 = shl nsw i64 %116, 32
  %124 = or disjoint i64 %123, 10
  br label %205
125:
  %126 = add nsw i64 %116, 1073741824
  %127 = icmp ult i64 %126, 2147483648
  br i1 %127, label %128, label %132
128:
  %129 = shl nsw i64 %116, 1
  %130 = and i64 %129, 4294967294
  %131 = or disjoint i64 %130, 1
  br label %205
132:
  %133 = add i64 %0, 48
  %134 = inttoptr i64 %133 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = inttoptr i64 %135 to ptr
  store i32 %115, ptr %136, align 4
  store i64 %135, ptr %134, align 8
  %137 = add i64 %0, 40
  %138 = inttoptr i64 %137 to ptr
  %139 = load i64, ptr %138, align 8
  %140 = icmp eq i64 %139, 0
  br i1 %140, label %141, label %205
141:
  %142 = add i64 %0, 32
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = add i64 %144, 200
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @7(ptr %5, i64 %147, i64 %135, i64 1)
  %148 = load i64, ptr %5, align 8
  %149 = icmp sgt i64 %148, -1
  br i1 %149, label %150, label %153
150:
  %151 = shl i64 %148, 8
  %152 = or disjoint i64 %151, 10
  br label %205
153:
  %154 = load i64, ptr %138, align 8
  %155 = or i64 %154, 1
  store i64 %155, ptr %138, align 8
  br label %205
156:
  %157 = phi i64 [ %25, %23 ], [ %45, %29 ], [ %27, %26 ]
  br i1 %13, label %158, label %161
158:
  %159 = shl i64 %3, 32
  %160 = ashr i64 %159, 33
  br label %181
161:
  %162 = ashr i64 %3, 32
  %163 = icmp eq i64 %162, 0
  br i1 %163, label %164, label %181
164:
  %165 = add i64 %0, 32
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = add i64 %167, 200
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = lshr i64 %3, 8
  %172 = xor i64 %171, -1
  %173 = shl nsw i64 %172, 3
  %174 = add i64 %170, %173
  %175 = inttoptr i64 %174 to ptr
  %176 = load i64, ptr %175, align 8
  %177 = add nsw i64 %176, 40
  %178 = inttoptr i64 %177 to ptr
  %179 = load i32, ptr %178, align 4
  %180 = sext i32 %179 to i64
  br label %181
181:
  %182 = phi i64 [ %160, %158 ], [ %180, %164 ], [ %162, %161 ]
  %183 = and i64 %1, -17
  switch i64 %183, label %54 [
    i64 10, label %46
    i64 0, label %48
    i64 1, label %50
    i64 2, label %52
  ]
184:
  %185 = icmp slt i64 %182, 0
  %186 = select i1 %55, i1 %185, i1 false
  br i1 %186, label %187, label %92
187:
  %188 = sdiv i64 %157, %182
  %189 = srem i64 %157, %182
  %190 = xor i64 %189, %182
  %191 = icmp slt i64 %190, 0
  %192 = icmp ne i64 %189, 0
  %193 = and i1 %192, %191
  %194 = sext i1 %193 to i64
  %195 = add nsw i64 %188, %194
  br label %104
196:
  %197 = phi i64 [ %203, %196 ], [ 1, %100 ]
  %198 = phi i64 [ %199, %196 ], [ %103, %100 ]
  %199 = add nsw i64 %198, -1
  %200 = tail call i64 @llvm.abs.i64(i64 %197, i1 false)
  %201 = icmp slt i64 %200, 2147483649
  %202 = select i1 %201, i64 %157, i64 1
  %203 = mul nsw i64 %202, %197
  %204 = icmp samesign ugt i64 %198, 1
  br i1 %204, label %196, label %104
205:
  %206 = phi i64 [ %47, %46 ], [ 0, %109 ], [ 0, %17 ], [ %124, %122 ], [ %131, %128 ], [ 0, %132 ], [ %152, %150 ], [ 0, %153 ]
  ret i64 %206
}
define internal fastcc i32 @8(ptr noalias nonnull writeonly %0, ptr noalias nonnull writeonly %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca ptr, align 8
  %7 = alloca ptr, align 8
  %8 = alloca ptr, align 8
  %9 = alloca ptr, align 8
  store ptr null, ptr %9, align 8
  %10 = alloca ptr, align 8
  %11 = alloca ptr, align 8
  store ptr null, ptr %11, align 8
  %12 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %13 = ptrtoint ptr %12 to i64
  %14 = add i64 %2, 128
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = icmp sgt i64 %16, %13
  br i1 %17, label %26, label %18
18:
  %19 = add i64 %2, 48
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %2, 120
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp sgt i64 %21, %24
  br i1 %25, label %26, label %31
26:
  %27 = add i64 %2, 40
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = or i64 %29, 1
  store i64 %30, ptr %28, align 8
  store ptr null, ptr %0, align 8
  br label %311
31:
  %32 = and i64 %3, 1
  %33 = icmp ne i64 %32, 0
  %34 = and i64 %3, 255
  %35 = icmp eq i64 %34, 10
  %36 = or i1 %33, %35
  br i1 %36, label %37, label %61
37:
  br i1 %33, label %38, label %41
38:
  %39 = shl i64 %3, 32
  %40 = ashr i64 %39, 33
  br label %313
41:
  %42 = ashr i64 %3, 32
  %43 = icmp eq i64 %42, 0
  br i1 %43, label %44, label %313
44:
  %45 = add i64 %2, 32
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = add i64 %47, 200
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = lshr i64 %3, 8
  %52 = xor i64 %51, -1
  %53 = shl nsw i64 %52, 3
  %54 = add i64 %50, %53
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = add nsw i64 %56, 40
  %58 = inttoptr i64 %57 to ptr
  %59 = load i32, ptr %58, align 4
  %60 = sext i32 %59 to i64
  br label %313
61:
  %62 = and i64 %3, 2
  %63 = icmp eq i64 %62, 0
  %64 = select i1 %63, i64 4, i64 254
  %65 = and i64 %64, %3
  %66 = icmp eq i64 %65, 2
  br i1 %66, label %67, label %74
67:
  %68 = icmp eq i64 %3, 258
  %69 = zext i1 %68 to i64
  %70 = shl nuw nsw i64 %4, 4
  %71 = getelementptr inbounds nuw i8, ptr @0, i64 %70
  %72 = getelementptr inbounds nuw i64, ptr %71, i64 %69
  %73 = load i64, ptr %72, align 8
  br label %348
74:
  br i1 %63, label %99, label %75
75:
  %76 = icmp eq i64 %34, 6
  %77 = zext i1 %76 to i64
  %78 = or i64 %4, %77
  %79 = mul nuw nsw i64 %78, 34
  %80 = add i64 %2, 32
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = add i64 %82, 208
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = ashr i64 %3, 8
  %87 = xor i64 %86, -1
  %88 = shl nsw i64 %87, 3
  %89 = add i64 %85, %88
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = add i64 %91, 36
  %93 = inttoptr i64 %92 to ptr
  %94 = load i32, ptr %93, align 4
  %95 = zext i32 %94 to i64
  %96 = add nsw i64 %91, 40
  %97 = call fastcc i32 @9(ptr %6, i64 %2, i64 %96, i64 %95, i64 %79)
  %98 = icmp eq i32 %97, 0
  br i1 %98, label %359, label %358
99:
  %100 = icmp eq i64 %4, 0
  %101 = and i64 %3, 4
  %102 = icmp eq i64 %101, 0
  br i1 %100, label %115, label %103
103:
  br i1 %102, label %114, label %104
104:
  %105 = add i64 %2, 32
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = shl nsw i64 %3, 1
  %109 = add nsw i64 %107, %108
  %110 = inttoptr i64 %109 to ptr
  %111 = load i32, ptr %110, align 4
  %112 = and i32 %111, 1
  %113 = icmp eq i32 %112, 0
  br i1 %113, label %360, label %114
114:
  br label %360
115:
  br i1 %102, label %360, label %116
116:
  %117 = add i64 %2, 32
  %118 = inttoptr i64 %117 to ptr
  %119 = load i64, ptr %118, align 8
  %120 = shl nsw i64 %3, 1
  %121 = add nsw i64 %119, %120
  %122 = inttoptr i64 %121 to ptr
  %123 = load i32, ptr %122, align 4
  %124 = and i32 %123, 1
  %125 = icmp eq i32 %124, 0
  br i1 %125, label %126, label %360
126:
  %127 = lshr exact i32 %123, 1
  %128 = zext nneg i32 %127 to i64
  %129 = add i64 %121, 4
  %130 = inttoptr i64 %129 to ptr
  %131 = add i64 %119, 8
  %132 = add i64 %119, 208
  %133 = inttoptr i64 %132 to ptr
  br label %134
134:
  %135 = phi i64 [ 0, %126 ], [ %190, %175 ]
  %136 = icmp eq i64 %135, %128
  br i1 %136, label %360, label %189
137:
  %138 = load i64, ptr %133, align 8
  %139 = lshr i64 %199, 5
  %140 = xor i64 %139, -8
  %141 = add i64 %138, %140
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = add nsw i64 %143, 40
  %145 = add i64 %143, 36
  %146 = inttoptr i64 %145 to ptr
  %147 = load i32, ptr %146, align 4
  %148 = zext i32 %147 to i64
  %149 = icmp eq i32 %147, 0
  br i1 %149, label %360, label %150
150:
  %151 = phi i1 [ true, %167 ], [ false, %137 ]
  %152 = phi i64 [ %172, %167 ], [ 0, %137 ]
  %153 = phi i64 [ %180, %167 ], [ 0, %137 ]
  br label %177
154:
  %155 = icmp ugt i32 %184, 47
  br i1 %155, label %156, label %360
156:
  %157 = icmp ult i32 %184, 58
  %158 = icmp eq i32 %184, 95
  %159 = or i1 %157, %158
  br i1 %159, label %160, label %360
160:
  %161 = icmp samesign ult i64 %179, 3
  %162 = shl nsw i64 %179, 3
  %163 = shl nuw nsw i64 %185, %162
  %164 = select i1 %161, i64 %163, i64 0
  %165 = or i64 %164, %178
  %166 = icmp eq i64 %180, %148
  br i1 %166, label %174, label %177
167:
  %168 = icmp samesign ult i64 %179, 3
  %169 = shl nsw i64 %179, 3
  %170 = shl nuw nsw i64 %185, %169
  %171 = select i1 %168, i64 %170, i64 0
  %172 = or i64 %171, %178
  %173 = icmp eq i64 %180, %148
  br i1 %173, label %175, label %150
174:
  br i1 %151, label %175, label %360
175:
  %176 = phi i64 [ %165, %174 ], [ %172, %167 ]
  switch i64 %176, label %134 [
    i64 6243927, label %360
    i64 6243923, label %360
  ]
177:
  %178 = phi i64 [ %165, %160 ], [ %152, %150 ]
  %179 = phi i64 [ %180, %160 ], [ %153, %150 ]
  %180 = add nuw nsw i64 %179, 1
  %181 = shl i64 %179, 2
  %182 = add i64 %144, %181
  %183 = inttoptr i64 %182 to ptr
  %184 = load i32, ptr %183, align 4
  %185 = zext i32 %184 to i64
  %186 = or i64 %185, 32
  %187 = add nsw i64 %186, -97
  %188 = icmp ult i64 %187, 26
  br i1 %188, label %167, label %154
189:
  %190 = add nuw nsw i64 %135, 1
  %191 = shl i64 %135, 2
  %192 = load i32, ptr %130, align 4
  %193 = zext i32 %192 to i64
  %194 = shl nuw nsw i64 %193, 1
  %195 = add i64 %131, %191
  %196 = add i64 %195, %194
  %197 = inttoptr i64 %196 to ptr
  %198 = load i32, ptr %197, align 4
  %199 = zext i32 %198 to i64
  %200 = and i64 %199, 255
  %201 = icmp eq i64 %200, 6
  br i1 %201, label %137, label %360
202:
  %203 = phi i64 [ 0, %376 ], [ %391, %417 ]
  %204 = icmp eq i64 %203, %385
  br i1 %204, label %300, label %390
205:
  %206 = icmp eq i64 %203, 0
  br i1 %206, label %394, label %207
207:
  %208 = load i64, ptr %20, align 8
  br label %209
209:
  %210 = phi i64 [ %215, %209 ], [ %208, %207 ]
  %211 = phi i64 [ %216, %209 ], [ %364, %207 ]
  %212 = trunc nuw nsw i64 %211 to i32
  %213 = and i32 %212, 255
  %214 = inttoptr i64 %210 to ptr
  store i32 %213, ptr %214, align 4
  %215 = add nsw i64 %210, 4
  store i64 %215, ptr %20, align 8
  %216 = lshr i64 %211, 8
  %217 = icmp eq i64 %216, 0
  br i1 %217, label %394, label %209
218:
  %219 = add i64 %395, 208
  %220 = inttoptr i64 %219 to ptr
  %221 = load i64, ptr %220, align 8
  %222 = lshr i64 %410, 8
  %223 = xor i64 %222, -1
  %224 = shl nsw i64 %223, 3
  %225 = add i64 %221, %224
  %226 = inttoptr i64 %225 to ptr
  %227 = load i64, ptr %226, align 8
  %228 = add i64 %227, 36
  %229 = inttoptr i64 %228 to ptr
  %230 = load i32, ptr %229, align 4
  %231 = freeze i32 %230
  %232 = zext i32 %231 to i64
  %233 = add nsw i64 %227, 40
  %234 = icmp ult i32 %231, 16777217
  br i1 %234, label %238, label %235
235:
  %236 = load i64, ptr %387, align 8
  %237 = or i64 %236, 1
  store i64 %237, ptr %387, align 8
  br label %254
238:
  %239 = icmp eq i32 %231, 0
  br i1 %239, label %254, label %240
240:
  %241 = phi i64 [ %249, %240 ], [ %411, %238 ]
  %242 = phi i64 [ %243, %240 ], [ 0, %238 ]
  %243 = add nuw nsw i64 %242, 1
  %244 = shl i64 %242, 2
  %245 = add i64 %233, %244
  %246 = inttoptr i64 %245 to ptr
  %247 = load i32, ptr %246, align 4
  %248 = inttoptr i64 %241 to ptr
  store i32 %247, ptr %248, align 4
  %249 = add nsw i64 %241, 4
  store i64 %249, ptr %20, align 8
  %250 = icmp eq i64 %243, %232
  br i1 %250, label %254, label %240
251:
  %252 = call fastcc i32 @8(ptr %8, ptr %9, i64 %2, i64 %410, i64 0)
  %253 = icmp eq i32 %252, 0
  br i1 %253, label %254, label %412
254:
  br i1 %100, label %289, label %255
255:
  %256 = and i64 %410, 255
  %257 = icmp eq i64 %256, 6
  %258 = inttoptr i64 %405 to ptr
  %259 = load i32, ptr %258, align 4
  %260 = and i32 %259, 255
  %261 = icmp eq i32 %260, 6
  %262 = xor i1 %257, %261
  br i1 %262, label %263, label %266
263:
  %264 = load i64, ptr %387, align 8
  %265 = or i64 %264, 1
  store i64 %265, ptr %387, align 8
  br label %289
266:
  br i1 %257, label %289, label %267
267:
  %268 = load i64, ptr %20, align 8
  %269 = sub nsw i64 %268, %411
  %270 = ashr i64 %269, 2
  %271 = call fastcc i32 @9(ptr %7, i64 %2, i64 %411, i64 %270, i64 34)
  %272 = icmp eq i32 %271, 0
  br i1 %272, label %273, label %414
273:
  %274 = load i64, ptr %20, align 8
  %275 = sub nsw i64 %274, %268
  %276 = ashr i64 %275, 2
  store i64 %411, ptr %20, align 8
  %277 = icmp slt i64 %276, 1
  br i1 %277, label %289, label %278
278:
  %279 = phi i64 [ %287, %278 ], [ %411, %273 ]
  %280 = phi i64 [ %281, %278 ], [ 0, %273 ]
  %281 = add nuw nsw i64 %280, 1
  %282 = shl i64 %280, 2
  %283 = add i64 %282, %268
  %284 = inttoptr i64 %283 to ptr
  %285 = load i32, ptr %284, align 4
  %286 = inttoptr i64 %279 to ptr
  store i32 %285, ptr %286, align 4
  %287 = add nsw i64 %279, 4
  store i64 %287, ptr %20, align 8
  %288 = icmp eq i64 %276, %281
  br i1 %288, label %289, label %278
289:
  %290 = load i64, ptr %20, align 8
  br label %291
291:
  %292 = phi i64 [ %290, %289 ], [ %297, %291 ]
  %293 = phi i64 [ %363, %289 ], [ %298, %291 ]
  %294 = trunc i64 %293 to i32
  %295 = and i32 %294, 255
  %296 = inttoptr i64 %292 to ptr
  store i32 %295, ptr %296, align 4
  %297 = add nsw i64 %292, 4
  store i64 %297, ptr %20, align 8
  %298 = lshr i64 %293, 8
  %299 = icmp eq i64 %298, 0
  br i1 %299, label %415, label %291
300:
  %301 = load i64, ptr %20, align 8
  br label %302
302:
  %303 = phi i64 [ %301, %300 ], [ %308, %302 ]
  %304 = phi i64 [ %361, %300 ], [ %309, %302 ]
  %305 = trunc nuw nsw i64 %304 to i32
  %306 = and i32 %305, 255
  %307 = inttoptr i64 %303 to ptr
  store i32 %306, ptr %307, align 4
  %308 = add nsw i64 %303, 4
  store i64 %308, ptr %20, align 8
  %309 = lshr i64 %304, 8
  %310 = icmp eq i64 %309, 0
  br i1 %310, label %429, label %302
311:
  %312 = phi i32 [ 0, %26 ], [ 1, %427 ], [ 1, %414 ], [ 0, %429 ], [ 0, %347 ], [ 0, %359 ], [ 1, %412 ], [ 1, %358 ], [ 0, %357 ]
  ret i32 %312
313:
  %314 = phi i64 [ %40, %38 ], [ %60, %44 ], [ %42, %41 ]
  %315 = icmp slt i64 %314, 0
  br i1 %315, label %316, label %319
316:
  %317 = inttoptr i64 %21 to ptr
  store i32 45, ptr %317, align 4
  %318 = add nsw i64 %21, 4
  br label %319
319:
  %320 = phi i64 [ %318, %316 ], [ %21, %313 ]
  %321 = tail call i64 @llvm.abs.i64(i64 %314, i1 true)
  %322 = icmp samesign ugt i64 %321, 9
  br i1 %322, label %323, label %328
323:
  %324 = phi i64 [ %325, %323 ], [ 1, %319 ]
  %325 = mul nuw nsw i64 %324, 10
  %326 = mul nuw nsw i64 %324, 100
  %327 = icmp samesign ugt i64 %326, %321
  br i1 %327, label %328, label %323
328:
  %329 = phi i64 [ 1, %319 ], [ %325, %323 ]
  br label %330
330:
  %331 = phi i64 [ %344, %337 ], [ %320, %328 ]
  %332 = phi i64 [ %345, %337 ], [ %329, %328 ]
  %333 = icmp eq i64 %332, 0
  br i1 %333, label %334, label %337
334:
  %335 = inttoptr i64 %331 to ptr
  store i32 48, ptr %335, align 4
  %336 = add nsw i64 %331, 4
  store i64 %336, ptr %20, align 8
  br label %347
337:
  %338 = udiv i64 %321, %332
  %339 = freeze i64 %338
  %340 = urem i64 %339, 10
  %341 = trunc nuw nsw i64 %340 to i32
  %342 = or disjoint i32 %341, 48
  %343 = inttoptr i64 %331 to ptr
  store i32 %342, ptr %343, align 4
  %344 = add nsw i64 %331, 4
  store i64 %344, ptr %20, align 8
  %345 = udiv i64 %332, 10
  %346 = icmp samesign ult i64 %332, 10
  br i1 %346, label %347, label %330
347:
  store ptr null, ptr %0, align 8
  br label %311
348:
  %349 = phi i64 [ %354, %348 ], [ %21, %67 ]
  %350 = phi i64 [ %355, %348 ], [ %73, %67 ]
  %351 = trunc i64 %350 to i32
  %352 = and i32 %351, 255
  %353 = inttoptr i64 %349 to ptr
  store i32 %352, ptr %353, align 4
  %354 = add nsw i64 %349, 4
  store i64 %354, ptr %20, align 8
  %355 = lshr i64 %350, 8
  %356 = icmp eq i64 %355, 0
  br i1 %356, label %357, label %348
357:
  store ptr null, ptr %0, align 8
  br label %311
358:
  store ptr null, ptr %1, align 8
  br label %311
359:
  store ptr null, ptr %0, align 8
  br label %311
360:
  %361 = phi i64 [ 15934, %116 ], [ 125, %115 ], [ 125, %104 ], [ 41, %156 ], [ 93, %114 ], [ 41, %154 ], [ 41, %175 ], [ 41, %174 ], [ 93, %134 ], [ 41, %175 ], [ 41, %189 ], [ 41, %137 ]
  %362 = phi i1 [ true, %116 ], [ true, %115 ], [ false, %104 ], [ false, %156 ], [ true, %114 ], [ false, %154 ], [ false, %137 ], [ false, %134 ], [ false, %189 ], [ false, %174 ], [ false, %175 ], [ false, %175 ]
  %363 = phi i64 [ 0, %116 ], [ 0, %115 ], [ 58, %104 ], [ 540949024, %156 ], [ 0, %114 ], [ 540949024, %154 ], [ 540949024, %175 ], [ 540949024, %174 ], [ 138482121760, %134 ], [ 540949024, %175 ], [ 540949024, %189 ], [ 540949024, %137 ]
  %364 = phi i64 [ 8236, %116 ], [ 8236, %115 ], [ 44, %104 ], [ 541081632, %156 ], [ 44, %114 ], [ 541081632, %154 ], [ 541081632, %175 ], [ 541081632, %174 ], [ 8236, %134 ], [ 541081632, %175 ], [ 541081632, %189 ], [ 541081632, %137 ]
  %365 = phi i1 [ false, %116 ], [ false, %115 ], [ false, %104 ], [ false, %156 ], [ true, %114 ], [ false, %154 ], [ %136, %137 ], [ %136, %134 ], [ %136, %189 ], [ %136, %174 ], [ %136, %175 ], [ %136, %175 ]
  %366 = phi i64 [ 15420, %116 ], [ 123, %115 ], [ 123, %104 ], [ 40, %156 ], [ 91, %114 ], [ 40, %154 ], [ 40, %175 ], [ 40, %174 ], [ 91, %134 ], [ 40, %175 ], [ 40, %189 ], [ 40, %137 ]
  br label %367
367:
  %368 = phi i64 [ %21, %360 ], [ %373, %367 ]
  %369 = phi i64 [ %366, %360 ], [ %374, %367 ]
  %370 = trunc nuw nsw i64 %369 to i32
  %371 = and i32 %370, 255
  %372 = inttoptr i64 %368 to ptr
  store i32 %371, ptr %372, align 4
  %373 = add nsw i64 %368, 4
  store i64 %373, ptr %20, align 8
  %374 = lshr i64 %369, 8
  %375 = icmp eq i64 %374, 0
  br i1 %375, label %376, label %367
376:
  %377 = add i64 %2, 32
  %378 = inttoptr i64 %377 to ptr
  %379 = shl nsw i64 %3, 1
  %380 = load i64, ptr %378, align 8
  %381 = add nsw i64 %380, %379
  %382 = inttoptr i64 %381 to ptr
  %383 = load i32, ptr %382, align 4
  %384 = lshr i32 %383, 1
  %385 = zext nneg i32 %384 to i64
  %386 = add i64 %2, 40
  %387 = inttoptr i64 %386 to ptr
  %388 = or disjoint i64 %379, 4
  %389 = add i64 %379, 8
  br label %202
390:
  %391 = add nuw nsw i64 %203, 1
  %392 = load i64, ptr %387, align 8
  %393 = icmp eq i64 %392, 0
  br i1 %393, label %205, label %300
394:
  %395 = load i64, ptr %378, align 8
  br i1 %362, label %396, label %398
396:
  %397 = shl i64 %203, 2
  br label %417
398:
  %399 = add i64 %388, %395
  %400 = inttoptr i64 %399 to ptr
  %401 = load i32, ptr %400, align 4
  %402 = zext i32 %401 to i64
  %403 = shl nuw nsw i64 %402, 1
  %404 = add i64 %395, 8
  %405 = add i64 %404, %403
  %406 = shl i64 %203, 2
  %407 = add i64 %405, %406
  %408 = inttoptr i64 %407 to ptr
  %409 = load i32, ptr %408, align 4
  %410 = zext i32 %409 to i64
  %411 = load i64, ptr %20, align 8
  br i1 %365, label %218, label %251
412:
  %413 = load ptr, ptr %9, align 8
  store ptr %413, ptr %1, align 8
  br label %311
414:
  store ptr null, ptr %1, align 8
  br label %311
415:
  %416 = load i64, ptr %378, align 8
  br label %417
417:
  %418 = phi i64 [ %397, %396 ], [ %406, %415 ]
  %419 = phi i64 [ %395, %396 ], [ %416, %415 ]
  %420 = add i64 %389, %418
  %421 = add i64 %420, %419
  %422 = inttoptr i64 %421 to ptr
  %423 = load i32, ptr %422, align 4
  %424 = zext i32 %423 to i64
  %425 = call fastcc i32 @8(ptr %10, ptr %11, i64 %2, i64 %424, i64 %4)
  %426 = icmp eq i32 %425, 0
  br i1 %426, label %202, label %427
427:
  %428 = load ptr, ptr %11, align 8
  store ptr %428, ptr %1, align 8
  br label %311
429:
  store ptr null, ptr %0, align 8
  br label %311
}
declare ptr @llvm.frameaddress.p0(i32 immarg)
define internal fastcc i32 @9(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = freeze i64 %3
  %7 = icmp eq i64 %4, 0
  br i1 %7, label %50, label %8
8:
  %9 = add i64 %1, 48
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = trunc nuw nsw i64 %4 to i32
  %13 = inttoptr i64 %11 to ptr
  store i32 %12, ptr %13, align 4
  %14 = add nsw i64 %11, 4
  store i64 %14, ptr %10, align 8
  br label %50
15:
  %16 = add i64 %1, 40
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = or i64 %18, 1
  store i64 %19, ptr %17, align 8
  br label %42
20:
  %21 = icmp slt i64 %6, 1
  br i1 %21, label %42, label %22
22:
  %23 = add i64 %1, 48
  %24 = inttoptr i64 %23 to ptr
  br label %54
25:
  %26 = load i64, ptr %24, align 8
  %27 = inttoptr i64 %26 to ptr
  store i32 92, ptr %27, align 4
  %28 = add nsw i64 %26, 4
  store i64 %28, ptr %24, align 8
  %29 = getelementptr inbounds nuw i64, ptr @1, i64 %66
  %30 = load i64, ptr %29, align 8
  br label %31
31:
  %32 = phi i64 [ %64, %70 ], [ %30, %25 ]
  %33 = icmp sgt i64 %65, 1
  br i1 %33, label %63, label %34
34:
  %35 = trunc nuw i64 %32 to i32
  br label %36
36:
  %37 = phi i32 [ %60, %54 ], [ %35, %34 ]
  %38 = load i64, ptr %24, align 8
  %39 = inttoptr i64 %38 to ptr
  store i32 %37, ptr %39, align 4
  %40 = add nsw i64 %38, 4
  store i64 %40, ptr %24, align 8
  %41 = icmp eq i64 %56, %6
  br i1 %41, label %42, label %54
42:
  br i1 %7, label %74, label %43
43:
  %44 = add i64 %1, 48
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = trunc nuw nsw i64 %4 to i32
  %48 = inttoptr i64 %46 to ptr
  store i32 %47, ptr %48, align 4
  %49 = add nsw i64 %46, 4
  store i64 %49, ptr %45, align 8
  br label %74
50:
  %51 = icmp slt i64 %6, 16777217
  br i1 %51, label %20, label %15
52:
  %53 = phi i32 [ 0, %74 ], [ 1, %63 ]
  ret i32 %53
54:
  %55 = phi i64 [ 0, %22 ], [ %56, %36 ]
  %56 = add nuw nsw i64 %55, 1
  %57 = shl i64 %55, 2
  %58 = add i64 %57, %2
  %59 = inttoptr i64 %58 to ptr
  %60 = load i32, ptr %59, align 4
  br i1 %7, label %36, label %61
61:
  %62 = zext i32 %60 to i64
  br label %63
63:
  %64 = phi i64 [ %32, %31 ], [ %62, %61 ]
  %65 = phi i64 [ %67, %31 ], [ 6, %61 ]
  %66 = phi i64 [ %68, %31 ], [ 0, %61 ]
  %67 = add nsw i64 %65, -1
  %68 = add nuw nsw i64 %66, 1
  %69 = icmp samesign ult i64 %66, 6
  br i1 %69, label %70, label %52
70:
  %71 = getelementptr inbounds nuw i64, ptr @2, i64 %66
  %72 = load i64, ptr %71, align 8
  %73 = icmp eq i64 %64, %72
  br i1 %73, label %25, label %31
74:
  store ptr null, ptr %0, align 8
  br label %52
}
define i64 @to_string(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = call fastcc i32 @8(ptr %4, ptr %5, i64 %0, i64 %1, i64 0)
  %10 = icmp eq i32 %9, 0
  br i1 %10, label %11, label %41
11:
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %14, 192
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = icmp eq i64 %17, 0
  br i1 %18, label %19, label %20
19:
  store i64 1, ptr %16, align 8
  br label %20
20:
  %21 = load i64, ptr %7, align 8
  store i64 %8, ptr %7, align 8
  %22 = add i64 %0, 40
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %26, label %41
26:
  %27 = sub nsw i64 %21, %8
  %28 = ashr i64 %27, 2
  %29 = load i64, ptr %13, align 8
  %30 = add i64 %29, 208
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @7(ptr %3, i64 %32, i64 %8, i64 %28)
  %33 = load i64, ptr %3, align 8
  %34 = icmp sgt i64 %33, -1
  br i1 %34, label %35, label %38
35:
  %36 = shl i64 %33, 8
  %37 = or disjoint i64 %36, 6
  br label %41
38:
  %39 = load i64, ptr %23, align 8
  %40 = or i64 %39, 1
  store i64 %40, ptr %23, align 8
  br label %41
41:
  %42 = phi i64 [ undef, %2 ], [ 0, %20 ], [ %37, %35 ], [ 0, %38 ]
  ret i64 %42
}
define internal fastcc void @10(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = and i64 %2, 3
  %9 = icmp eq i64 %8, 0
  br i1 %9, label %10, label %15
10:
  %11 = add i64 %1, 40
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp eq i64 %13, 0
  br i1 %14, label %17, label %15
15:
  %16 = phi i64 [ 0, %65 ], [ %2, %3 ], [ %2, %10 ], [ %38, %17 ], [ %613, %612 ], [ %613, %660 ]
  store i64 %16, ptr %0, align 8
  ret void
17:
  %18 = shl i64 %2, 32
  %19 = or i64 %18, %2
  %20 = add nsw i64 %1, 35652096
  %21 = xor i64 %19, -7046029254386353131
  %22 = zext i64 %21 to i128
  %23 = mul nuw i128 %22, 15485907386658061785
  %24 = lshr i128 %23, 64
  %25 = xor i128 %24, %23
  %26 = trunc i128 %25 to i64
  %27 = and i64 %26, 262128
  %28 = add nsw i64 %20, %27
  %29 = add i64 %28, 8
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = inttoptr i64 %28 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = and i64 %31, 4294967295
  %35 = icmp ne i64 %33, %19
  %36 = icmp ne i64 %34, 74
  %37 = or i1 %35, %36
  %38 = lshr i64 %31, 32
  %39 = add i64 %1, 48
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = add i64 %1, 32
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = shl nsw i64 %2, 1
  %46 = add nsw i64 %44, %45
  %47 = inttoptr i64 %46 to ptr
  %48 = load i32, ptr %47, align 4
  %49 = lshr i32 %48, 1
  %50 = zext nneg i32 %49 to i64
  %51 = icmp eq i64 %38, 0
  %52 = or i1 %51, %37
  br i1 %52, label %53, label %15
53:
  %54 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %55 = ptrtoint ptr %54 to i64
  %56 = add i64 %1, 128
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = icmp sgt i64 %58, %55
  br i1 %59, label %65, label %60
60:
  %61 = add i64 %1, 120
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = icmp sgt i64 %41, %63
  br i1 %64, label %65, label %66
65:
  store i64 1, ptr %12, align 8
  br label %15
66:
  %67 = add i64 %46, 4
  %68 = inttoptr i64 %67 to ptr
  %69 = load i32, ptr %68, align 4
  %70 = zext i32 %69 to i64
  %71 = and i64 %2, 4
  %72 = icmp eq i64 %71, 0
  br i1 %72, label %75, label %73
73:
  store i64 0, ptr %4, align 8
  call fastcc void @10(ptr %4, i64 %1, i64 %70)
  %74 = load i64, ptr %4, align 8
  br label %75
75:
  %76 = phi i64 [ %74, %73 ], [ 0, %66 ]
  %77 = shl nuw nsw i64 %50, 2
  %78 = add nsw i64 %77, %41
  store i64 %78, ptr %40, align 8
  %79 = icmp eq i32 %49, 0
  br i1 %79, label %612, label %80
80:
  %81 = icmp eq i64 %76, 0
  %82 = icmp eq i64 %76, %70
  %83 = select i1 %81, i1 true, i1 %82
  %84 = shl nuw nsw i64 %70, 1
  %85 = add nuw nsw i64 %84, 8
  %86 = shl nsw i64 %76, 1
  %87 = add i64 %86, 8
  %88 = add i64 %45, 8
  br label %616
89:
  %90 = icmp sgt i64 %651, 0
  %91 = select i1 %81, i1 %90, i1 false
  br i1 %91, label %92, label %605
92:
  %93 = phi i64 [ %94, %599 ], [ %651, %89 ]
  %94 = add nsw i64 %93, -1
  %95 = shl i64 %94, 2
  %96 = add i64 %95, %41
  %97 = inttoptr i64 %96 to ptr
  br label %98
98:
  %99 = phi ptr [ %97, %92 ], [ %591, %587 ]
  %100 = phi i64 [ %657, %92 ], [ %595, %587 ]
  %101 = load i32, ptr %99, align 4
  %102 = zext i32 %101 to i64
  %103 = and i64 %102, 1
  %104 = icmp ne i64 %103, 0
  %105 = and i64 %102, 255
  %106 = icmp eq i64 %105, 10
  %107 = or i1 %104, %106
  %108 = and i64 %102, 2
  %109 = icmp eq i64 %108, 0
  %110 = select i1 %109, i64 4, i64 255
  %111 = and i64 %110, %102
  %112 = trunc nuw i64 %111 to i8
  %113 = select i1 %107, i8 1, i8 %112
  switch i8 %113, label %532 [
    i8 1, label %534
    i8 6, label %529
    i8 2, label %530
    i8 4, label %531
    i8 0, label %533
  ]
114:
  %115 = icmp ult i8 %549, 7
  br i1 %115, label %558, label %562
116:
  br i1 %535, label %117, label %432
117:
  %118 = icmp eq i64 %100, %102
  br i1 %118, label %599, label %119
119:
  %120 = phi i64 [ %431, %427 ], [ %102, %117 ]
  %121 = phi i64 [ %430, %427 ], [ %100, %117 ]
  %122 = and i64 %120, 1
  %123 = and i64 %122, %121
  %124 = icmp eq i64 %123, 0
  br i1 %124, label %131, label %125
125:
  %126 = shl nuw i64 %120, 32
  %127 = ashr i64 %126, 33
  %128 = shl i64 %121, 32
  %129 = ashr i64 %128, 33
  %130 = sub nsw i64 %127, %129
  br label %596
131:
  %132 = icmp ne i64 %122, 0
  %133 = and i64 %120, 255
  %134 = icmp eq i64 %133, 10
  %135 = or i1 %132, %134
  %136 = and i64 %120, 2
  %137 = icmp eq i64 %136, 0
  %138 = select i1 %137, i64 4, i64 255
  %139 = and i64 %138, %120
  %140 = select i1 %135, i64 1, i64 %139
  %141 = and i64 %121, 1
  %142 = icmp ne i64 %141, 0
  %143 = and i64 %121, 255
  %144 = icmp eq i64 %143, 10
  %145 = or i1 %142, %144
  %146 = and i64 %121, 2
  %147 = icmp eq i64 %146, 0
  %148 = select i1 %147, i64 4, i64 255
  %149 = and i64 %148, %121
  %150 = select i1 %145, i64 1, i64 %149
  %151 = icmp ne i64 %140, %150
  %152 = icmp eq i64 %140, 1
  %153 = or i1 %152, %151
  br i1 %153, label %154, label %189
154:
  %155 = icmp eq i64 %140, %150
  %156 = icmp eq i64 %140, 14
  %157 = or i1 %156, %155
  %158 = icmp eq i64 %150, 14
  %159 = or i1 %158, %157
  br i1 %159, label %163, label %160
160:
  %161 = load i64, ptr %12, align 8
  %162 = or i64 %161, 1
  store i64 %162, ptr %12, align 8
  br label %163
163:
  br i1 %152, label %343, label %164
164:
  %165 = icmp samesign ult i64 %140, 7
  br i1 %165, label %340, label %343
166:
  br i1 %152, label %357, label %167
167:
  %168 = icmp samesign ult i64 %140, 7
  br i1 %168, label %354, label %357
169:
  br i1 %152, label %170, label %189
170:
  br i1 %132, label %171, label %174
171:
  %172 = shl nuw i64 %120, 32
  %173 = ashr i64 %172, 33
  br label %367
174:
  %175 = load i64, ptr %43, align 8
  %176 = add i64 %175, 200
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = lshr i64 %120, 8
  %180 = xor i64 %179, -1
  %181 = shl nsw i64 %180, 3
  %182 = add i64 %178, %181
  %183 = inttoptr i64 %182 to ptr
  %184 = load i64, ptr %183, align 8
  %185 = add nsw i64 %184, 40
  %186 = inttoptr i64 %185 to ptr
  %187 = load i32, ptr %186, align 4
  %188 = sext i32 %187 to i64
  br label %367
189:
  br i1 %137, label %192, label %190
190:
  %191 = sub nsw i64 %120, %121
  br label %596
192:
  %193 = icmp eq i64 %140, 4
  %194 = load i64, ptr %43, align 8
  %195 = shl nuw nsw i64 %120, 1
  br i1 %193, label %198, label %196
196:
  %197 = shl nsw i64 %121, 1
  br label %312
198:
  %199 = add i64 %194, 4
  %200 = add i64 %199, %195
  %201 = inttoptr i64 %200 to ptr
  %202 = load i32, ptr %201, align 4
  %203 = shl nsw i64 %121, 1
  %204 = add i64 %199, %203
  %205 = inttoptr i64 %204 to ptr
  %206 = load i32, ptr %205, align 4
  %207 = icmp eq i32 %202, %206
  br i1 %207, label %312, label %208
208:
  %209 = add nsw i64 %194, %195
  %210 = add i64 %209, 4
  %211 = inttoptr i64 %210 to ptr
  %212 = load i32, ptr %211, align 4
  %213 = zext i32 %212 to i64
  %214 = shl nuw nsw i64 %213, 1
  %215 = add nsw i64 %214, %194
  %216 = add i64 %215, 4
  %217 = inttoptr i64 %216 to ptr
  %218 = load i32, ptr %217, align 4
  %219 = add nsw i64 %194, %203
  %220 = add i64 %219, 4
  %221 = inttoptr i64 %220 to ptr
  %222 = load i32, ptr %221, align 4
  %223 = zext i32 %222 to i64
  %224 = shl nuw nsw i64 %223, 1
  %225 = add nsw i64 %224, %194
  %226 = add i64 %225, 4
  %227 = inttoptr i64 %226 to ptr
  %228 = load i32, ptr %227, align 4
  %229 = icmp eq i32 %228, 6
  %230 = icmp eq i32 %218, 6
  %231 = and i1 %230, %229
  br i1 %231, label %312, label %232
232:
  %233 = inttoptr i64 %225 to ptr
  %234 = load i32, ptr %233, align 4
  %235 = icmp ult i32 %234, 2
  br i1 %235, label %270, label %236
236:
  %237 = and i64 %120, 5
  %238 = icmp eq i64 %237, 4
  br i1 %238, label %239, label %253
239:
  %240 = inttoptr i64 %209 to ptr
  %241 = load i32, ptr %240, align 4
  %242 = and i32 %241, 1
  %243 = icmp eq i32 %242, 0
  br i1 %243, label %253, label %244
244:
  %245 = xor i32 %241, %234
  %246 = icmp ult i32 %245, 2
  br i1 %246, label %247, label %270
247:
  %248 = add nsw i64 %225, 8
  %249 = inttoptr i64 %248 to ptr
  %250 = load i32, ptr %249, align 4
  %251 = and i32 %250, 1
  %252 = icmp eq i32 %251, 0
  br i1 %252, label %308, label %270
253:
  %254 = add nsw i64 %215, 8
  %255 = inttoptr i64 %254 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = zext i32 %256 to i64
  %258 = and i64 %257, 1
  %259 = icmp ne i64 %258, 0
  %260 = and i64 %257, 255
  %261 = icmp eq i64 %260, 10
  %262 = or i1 %259, %261
  br i1 %262, label %270, label %263
263:
  %264 = and i64 %257, 2
  %265 = icmp eq i64 %264, 0
  %266 = select i1 %265, i64 4, i64 254
  %267 = and i64 %266, %257
  %268 = icmp ne i64 %267, 6
  %269 = or i1 %229, %268
  br i1 %269, label %270, label %308
270:
  %271 = inttoptr i64 %215 to ptr
  %272 = load i32, ptr %271, align 4
  %273 = icmp ult i32 %272, 2
  br i1 %273, label %312, label %274
274:
  %275 = and i64 %121, 7
  %276 = icmp eq i64 %275, 4
  br i1 %276, label %277, label %291
277:
  %278 = inttoptr i64 %219 to ptr
  %279 = load i32, ptr %278, align 4
  %280 = and i32 %279, 1
  %281 = icmp eq i32 %280, 0
  br i1 %281, label %291, label %282
282:
  %283 = xor i32 %279, %272
  %284 = icmp ult i32 %283, 2
  br i1 %284, label %285, label %312
285:
  %286 = add nsw i64 %215, 8
  %287 = inttoptr i64 %286 to ptr
  %288 = load i32, ptr %287, align 4
  %289 = and i32 %288, 1
  %290 = icmp eq i32 %289, 0
  br i1 %290, label %308, label %312
291:
  %292 = add nsw i64 %225, 8
  %293 = inttoptr i64 %292 to ptr
  %294 = load i32, ptr %293, align 4
  %295 = zext i32 %294 to i64
  %296 = and i64 %295, 1
  %297 = icmp ne i64 %296, 0
  %298 = and i64 %295, 255
  %299 = icmp eq i64 %298, 10
  %300 = or i1 %297, %299
  br i1 %300, label %312, label %301
301:
  %302 = and i64 %295, 2
  %303 = icmp eq i64 %302, 0
  %304 = select i1 %303, i64 4, i64 254
  %305 = and i64 %304, %295
  %306 = icmp ne i64 %305, 6
  %307 = or i1 %230, %306
  br i1 %307, label %312, label %308
308:
  %309 = load i64, ptr %12, align 8
  %310 = or i64 %309, 1
  store i64 %310, ptr %12, align 8
  %311 = load i64, ptr %43, align 8
  br label %312
312:
  %313 = phi i64 [ %197, %196 ], [ %203, %291 ], [ %203, %301 ], [ %203, %270 ], [ %203, %282 ], [ %203, %208 ], [ %203, %308 ], [ %203, %285 ], [ %203, %198 ]
  %314 = phi i64 [ %194, %196 ], [ %194, %291 ], [ %194, %301 ], [ %194, %270 ], [ %194, %282 ], [ %194, %208 ], [ %311, %308 ], [ %194, %285 ], [ %194, %198 ]
  %315 = phi i1 [ false, %196 ], [ true, %291 ], [ true, %301 ], [ true, %270 ], [ true, %282 ], [ true, %208 ], [ true, %308 ], [ true, %285 ], [ false, %198 ]
  %316 = add nsw i64 %314, %195
  %317 = inttoptr i64 %316 to ptr
  %318 = load i32, ptr %317, align 4
  %319 = lshr i32 %318, 1
  %320 = zext nneg i32 %319 to i64
  %321 = add nsw i64 %314, %313
  %322 = inttoptr i64 %321 to ptr
  %323 = load i32, ptr %322, align 4
  %324 = lshr i32 %323, 1
  %325 = icmp eq i32 %319, %324
  br i1 %325, label %326, label %393
326:
  br i1 %315, label %327, label %335
327:
  %328 = add i64 %316, 4
  %329 = inttoptr i64 %328 to ptr
  %330 = load i32, ptr %329, align 4
  %331 = add i64 %321, 4
  %332 = inttoptr i64 %331 to ptr
  %333 = load i32, ptr %332, align 4
  %334 = icmp eq i32 %330, %333
  br i1 %334, label %599, label %427
335:
  %336 = add nsw i64 %316, 8
  %337 = add nsw i64 %321, 8
  br label %396
338:
  %339 = sub nsw i64 %120, %121
  br label %596
340:
  %341 = getelementptr inbounds nuw i64, ptr @4, i64 %140
  %342 = load i64, ptr %341, align 8
  br label %343
343:
  %344 = phi i64 [ %342, %340 ], [ 2, %163 ], [ 0, %164 ]
  %345 = icmp eq i64 %150, 1
  br i1 %345, label %351, label %346
346:
  %347 = icmp samesign ult i64 %150, 7
  br i1 %347, label %348, label %351
348:
  %349 = getelementptr inbounds nuw i64, ptr @4, i64 %150
  %350 = load i64, ptr %349, align 8
  br label %351
351:
  %352 = phi i64 [ %350, %348 ], [ 2, %343 ], [ 0, %346 ]
  %353 = icmp eq i64 %344, %352
  br i1 %353, label %169, label %166
354:
  %355 = getelementptr inbounds nuw i64, ptr @4, i64 %140
  %356 = load i64, ptr %355, align 8
  br label %357
357:
  %358 = phi i64 [ %356, %354 ], [ 2, %166 ], [ 0, %167 ]
  br i1 %345, label %364, label %359
359:
  %360 = icmp samesign ult i64 %150, 7
  br i1 %360, label %361, label %364
361:
  %362 = getelementptr inbounds nuw i64, ptr @5, i64 %150
  %363 = load i64, ptr %362, align 8
  br label %364
364:
  %365 = phi i64 [ %363, %361 ], [ -2, %357 ], [ 0, %359 ]
  %366 = add nsw i64 %365, %358
  br label %596
367:
  %368 = phi i64 [ %173, %171 ], [ %188, %174 ]
  br i1 %142, label %369, label %372
369:
  %370 = shl i64 %121, 32
  %371 = ashr i64 %370, 33
  br label %390
372:
  %373 = ashr i64 %121, 32
  %374 = icmp eq i64 %373, 0
  br i1 %374, label %375, label %390
375:
  %376 = load i64, ptr %43, align 8
  %377 = add i64 %376, 200
  %378 = inttoptr i64 %377 to ptr
  %379 = load i64, ptr %378, align 8
  %380 = lshr i64 %121, 8
  %381 = xor i64 %380, -1
  %382 = shl nsw i64 %381, 3
  %383 = add i64 %379, %382
  %384 = inttoptr i64 %383 to ptr
  %385 = load i64, ptr %384, align 8
  %386 = add nsw i64 %385, 40
  %387 = inttoptr i64 %386 to ptr
  %388 = load i32, ptr %387, align 4
  %389 = sext i32 %388 to i64
  br label %390
390:
  %391 = phi i64 [ %371, %369 ], [ %389, %375 ], [ %373, %372 ]
  %392 = sub nsw i64 %368, %391
  br label %596
393:
  %394 = zext nneg i32 %324 to i64
  %395 = sub nsw i64 %320, %394
  br label %596
396:
  %397 = phi i64 [ 0, %335 ], [ %413, %412 ]
  %398 = shl nsw i64 %397, 2
  %399 = add nsw i64 %398, %336
  %400 = add nsw i64 %398, %337
  %401 = inttoptr i64 %399 to ptr
  %402 = load <8 x i32>, ptr %401, align 4
  %403 = inttoptr i64 %400 to ptr
  %404 = load <8 x i32>, ptr %403, align 4
  %405 = icmp ne <8 x i32> %402, %404
  %406 = bitcast <8 x i1> %405 to i8
  %407 = icmp eq i8 %406, 0
  br i1 %407, label %412, label %408
408:
  %409 = tail call i8 @llvm.cttz.i8(i8 %406, i1 true)
  %410 = zext nneg i8 %409 to i64
  %411 = or disjoint i64 %397, %410
  br label %415
412:
  %413 = add nuw nsw i64 %397, 8
  %414 = icmp samesign ult i64 %413, %320
  br i1 %414, label %396, label %415
415:
  %416 = phi i64 [ %411, %408 ], [ %413, %412 ]
  %417 = icmp slt i64 %416, %320
  br i1 %417, label %418, label %338
418:
  %419 = shl i64 %416, 2
  %420 = add i64 %419, %336
  %421 = inttoptr i64 %420 to ptr
  %422 = load i32, ptr %421, align 4
  %423 = add i64 %419, %337
  %424 = inttoptr i64 %423 to ptr
  %425 = load i32, ptr %424, align 4
  %426 = icmp eq i32 %422, %425
  br i1 %426, label %599, label %427
427:
  %428 = phi i32 [ %422, %418 ], [ %330, %327 ]
  %429 = phi i32 [ %425, %418 ], [ %333, %327 ]
  %430 = zext i32 %429 to i64
  %431 = zext i32 %428 to i64
  br label %119
432:
  %433 = load i64, ptr %43, align 8
  br i1 %536, label %434, label %496
434:
  %435 = add i64 %433, 208
  %436 = inttoptr i64 %435 to ptr
  %437 = load i64, ptr %436, align 8
  %438 = lshr i64 %102, 8
  %439 = xor i64 %438, -1
  %440 = shl nsw i64 %439, 3
  %441 = add i64 %437, %440
  %442 = inttoptr i64 %441 to ptr
  %443 = load i64, ptr %442, align 8
  %444 = add nsw i64 %443, 40
  %445 = add i64 %443, 36
  %446 = inttoptr i64 %445 to ptr
  %447 = load i32, ptr %446, align 4
  %448 = zext i32 %447 to i64
  %449 = ashr i64 %100, 8
  %450 = xor i64 %449, -1
  %451 = shl nsw i64 %450, 3
  %452 = add i64 %437, %451
  %453 = inttoptr i64 %452 to ptr
  %454 = load i64, ptr %453, align 8
  %455 = add nsw i64 %454, 40
  %456 = add i64 %454, 36
  %457 = inttoptr i64 %456 to ptr
  %458 = load i32, ptr %457, align 4
  %459 = zext i32 %458 to i64
  %460 = tail call i64 @llvm.umin.i64(i64 %459, i64 %448)
  br label %474
461:
  %462 = sub nsw i64 %448, %459
  br label %596
463:
  %464 = shl i64 %494, 2
  %465 = add i64 %464, %444
  %466 = inttoptr i64 %465 to ptr
  %467 = load i32, ptr %466, align 4
  %468 = zext i32 %467 to i64
  %469 = add i64 %464, %455
  %470 = inttoptr i64 %469 to ptr
  %471 = load i32, ptr %470, align 4
  %472 = zext i32 %471 to i64
  %473 = sub nsw i64 %468, %472
  br label %596
474:
  %475 = phi i64 [ 0, %434 ], [ %491, %490 ]
  %476 = shl nsw i64 %475, 2
  %477 = add nsw i64 %476, %444
  %478 = add nsw i64 %476, %455
  %479 = inttoptr i64 %477 to ptr
  %480 = load <8 x i32>, ptr %479, align 4
  %481 = inttoptr i64 %478 to ptr
  %482 = load <8 x i32>, ptr %481, align 4
  %483 = icmp ne <8 x i32> %480, %482
  %484 = bitcast <8 x i1> %483 to i8
  %485 = icmp eq i8 %484, 0
  br i1 %485, label %490, label %486
486:
  %487 = tail call i8 @llvm.cttz.i8(i8 %484, i1 true)
  %488 = zext nneg i8 %487 to i64
  %489 = or disjoint i64 %475, %488
  br label %493
490:
  %491 = add nuw nsw i64 %475, 8
  %492 = icmp samesign ult i64 %491, %460
  br i1 %492, label %474, label %493
493:
  %494 = phi i64 [ %489, %486 ], [ %491, %490 ]
  %495 = icmp slt i64 %494, %460
  br i1 %495, label %463, label %461
496:
  %497 = shl nuw nsw i64 %102, 1
  %498 = add nsw i64 %433, %497
  %499 = inttoptr i64 %498 to ptr
  %500 = load i32, ptr %499, align 4
  %501 = lshr i32 %500, 1
  %502 = zext nneg i32 %501 to i64
  %503 = shl nsw i64 %100, 1
  %504 = add nsw i64 %433, %503
  %505 = inttoptr i64 %504 to ptr
  %506 = load i32, ptr %505, align 4
  %507 = lshr i32 %506, 1
  %508 = icmp eq i32 %501, %507
  br i1 %508, label %509, label %565
509:
  br i1 %537, label %510, label %523
510:
  %511 = add i64 %498, 4
  %512 = inttoptr i64 %511 to ptr
  %513 = load i32, ptr %512, align 4
  %514 = add i64 %504, 4
  %515 = inttoptr i64 %514 to ptr
  %516 = load i32, ptr %515, align 4
  %517 = icmp eq i32 %513, %516
  br i1 %517, label %523, label %518
518:
  %519 = zext i32 %513 to i64
  %520 = zext i32 %516 to i64
  %521 = shl nuw nsw i64 %519, 1
  %522 = shl nuw nsw i64 %520, 1
  br label %523
523:
  %524 = phi i64 [ %522, %518 ], [ %503, %510 ], [ %503, %509 ]
  %525 = phi i64 [ %521, %518 ], [ %497, %510 ], [ %497, %509 ]
  %526 = add i64 %433, 8
  %527 = add i64 %525, %526
  %528 = add i64 %524, %526
  br label %568
529:
  br label %534
530:
  br label %534
531:
  br label %534
532:
  br label %534
533:
  br label %534
534:
  %535 = phi i1 [ true, %98 ], [ false, %529 ], [ true, %530 ], [ false, %531 ], [ false, %532 ], [ false, %533 ]
  %536 = phi i1 [ true, %98 ], [ true, %529 ], [ true, %530 ], [ false, %531 ], [ true, %532 ], [ false, %533 ]
  %537 = phi i1 [ false, %98 ], [ false, %529 ], [ false, %530 ], [ true, %531 ], [ false, %532 ], [ false, %533 ]
  %538 = phi i64 [ 2, %98 ], [ 3, %529 ], [ 1, %530 ], [ 4, %531 ], [ 0, %532 ], [ 5, %533 ]
  %539 = and i64 %100, 1
  %540 = icmp ne i64 %539, 0
  %541 = and i64 %100, 255
  %542 = icmp eq i64 %541, 10
  %543 = or i1 %540, %542
  %544 = and i64 %100, 2
  %545 = icmp eq i64 %544, 0
  %546 = select i1 %545, i64 4, i64 255
  %547 = and i64 %546, %100
  %548 = trunc nuw i64 %547 to i8
  %549 = select i1 %543, i8 1, i8 %548
  %550 = icmp ult i8 %549, 7
  br i1 %550, label %551, label %555
551:
  %552 = zext nneg i8 %549 to i64
  %553 = getelementptr inbounds nuw i64, ptr @6, i64 %552
  %554 = load i64, ptr %553, align 8
  br label %555
555:
  %556 = phi i64 [ %554, %551 ], [ 0, %534 ]
  %557 = icmp eq i64 %538, %556
  br i1 %557, label %116, label %114
558:
  %559 = zext nneg i8 %549 to i64
  %560 = getelementptr inbounds nuw i64, ptr @3, i64 %559
  %561 = load i64, ptr %560, align 8
  br label %562
562:
  %563 = phi i64 [ %561, %558 ], [ 0, %114 ]
  %564 = add nsw i64 %563, %538
  br label %596
565:
  %566 = zext nneg i32 %507 to i64
  %567 = sub nsw i64 %502, %566
  br label %596
568:
  %569 = phi i64 [ 0, %523 ], [ %585, %584 ]
  %570 = shl nsw i64 %569, 2
  %571 = add nsw i64 %570, %527
  %572 = add nsw i64 %570, %528
  %573 = inttoptr i64 %571 to ptr
  %574 = load <8 x i32>, ptr %573, align 4
  %575 = inttoptr i64 %572 to ptr
  %576 = load <8 x i32>, ptr %575, align 4
  %577 = icmp ne <8 x i32> %574, %576
  %578 = bitcast <8 x i1> %577 to i8
  %579 = icmp eq i8 %578, 0
  br i1 %579, label %584, label %580
580:
  %581 = tail call i8 @llvm.cttz.i8(i8 %578, i1 true)
  %582 = zext nneg i8 %581 to i64
  %583 = or disjoint i64 %569, %582
  br label %587
584:
  %585 = add nuw nsw i64 %569, 8
  %586 = icmp samesign ult i64 %585, %502
  br i1 %586, label %568, label %587
587:
  %588 = phi i64 [ %583, %580 ], [ %585, %584 ]
  %589 = shl i64 %588, 2
  %590 = add i64 %589, %527
  %591 = inttoptr i64 %590 to ptr
  %592 = add i64 %589, %528
  %593 = inttoptr i64 %592 to ptr
  %594 = load i32, ptr %593, align 4
  %595 = zext i32 %594 to i64
  br label %98
596:
  %597 = phi i64 [ %567, %565 ], [ %564, %562 ], [ %473, %463 ], [ %462, %461 ], [ %395, %393 ], [ %392, %390 ], [ %366, %364 ], [ %130, %125 ], [ %191, %190 ], [ %339, %338 ]
  %598 = icmp slt i64 %597, 0
  br i1 %598, label %605, label %599
599:
  %600 = load i32, ptr %97, align 4
  %601 = shl i64 %93, 2
  %602 = add i64 %601, %41
  %603 = inttoptr i64 %602 to ptr
  store i32 %600, ptr %603, align 4
  %604 = icmp sgt i64 %93, 1
  br i1 %604, label %92, label %605
605:
  %606 = phi i64 [ %651, %89 ], [ %93, %596 ], [ 0, %599 ]
  %607 = trunc i64 %657 to i32
  %608 = shl i64 %606, 2
  %609 = add i64 %608, %41
  %610 = inttoptr i64 %609 to ptr
  store i32 %607, ptr %610, align 4
  %611 = icmp eq i64 %618, %50
  br i1 %611, label %612, label %616
612:
  store i64 0, ptr %7, align 8
  call fastcc void @11(ptr %7, i64 %1, i64 %41, i64 %76)
  %613 = load i64, ptr %7, align 8
  %614 = load i64, ptr %12, align 8
  %615 = icmp eq i64 %614, 0
  br i1 %615, label %660, label %15
616:
  %617 = phi i64 [ 0, %80 ], [ %618, %605 ]
  %618 = add nuw nsw i64 %617, 1
  %619 = load i64, ptr %43, align 8
  %620 = shl i64 %617, 2
  br i1 %83, label %649, label %621
621:
  %622 = add nuw nsw i64 %85, %620
  %623 = add i64 %622, %619
  %624 = inttoptr i64 %623 to ptr
  %625 = load i32, ptr %624, align 4
  %626 = zext i32 %625 to i64
  store i64 0, ptr %5, align 8
  call fastcc void @10(ptr %5, i64 %1, i64 %626)
  %627 = load i64, ptr %5, align 8
  %628 = load i64, ptr %43, align 8
  %629 = add i64 %87, %628
  %630 = trunc i64 %627 to i32
  %631 = insertelement <8 x i32> poison, i32 %630, i64 0
  %632 = shufflevector <8 x i32> %631, <8 x i32> poison, <8 x i32> zeroinitializer
  br label %633
633:
  %634 = phi i64 [ 0, %621 ], [ %647, %646 ]
  %635 = shl nsw i64 %634, 2
  %636 = add nsw i64 %629, %635
  %637 = inttoptr i64 %636 to ptr
  %638 = load <8 x i32>, ptr %637, align 4
  %639 = icmp eq <8 x i32> %638, %632
  %640 = bitcast <8 x i1> %639 to i8
  %641 = icmp eq i8 %640, 0
  br i1 %641, label %646, label %642
642:
  %643 = tail call i8 @llvm.cttz.i8(i8 %640, i1 true)
  %644 = zext nneg i8 %643 to i64
  %645 = or disjoint i64 %634, %644
  br label %649
646:
  %647 = add nuw nsw i64 %634, 8
  %648 = icmp samesign ult i64 %647, %50
  br i1 %648, label %633, label %649
649:
  %650 = phi i64 [ %619, %616 ], [ %628, %642 ], [ %628, %646 ]
  %651 = phi i64 [ %617, %616 ], [ %645, %642 ], [ %647, %646 ]
  %652 = add i64 %88, %620
  %653 = add i64 %652, %650
  %654 = inttoptr i64 %653 to ptr
  %655 = load i32, ptr %654, align 4
  %656 = zext i32 %655 to i64
  store i64 0, ptr %6, align 8
  call fastcc void @10(ptr %6, i64 %1, i64 %656)
  %657 = load i64, ptr %6, align 8
  %658 = load i64, ptr %12, align 8
  %659 = icmp eq i64 %658, 0
  br i1 %659, label %89, label %612
660:
  store i64 %19, ptr %32, align 8
  %661 = shl i64 %613, 32
  %662 = or disjoint i64 %661, 74
  store i64 %662, ptr %30, align 8
  br label %15
}
define internal fastcc void @11(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %1, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %1, 48
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = sub nsw i64 %12, %2
  %14 = ashr i64 %13, 2
  store i64 %2, ptr %11, align 8
  %15 = shl i64 %14, 32
  %16 = or i64 %15, %3
  %17 = xor i64 %16, -7046029254386353131
  %18 = icmp sgt i64 %14, 3
  br i1 %18, label %19, label %42
19:
  %20 = add i64 %2, 8
  %21 = add nsw i64 %14, -8
  br label %22
22:
  %23 = phi i64 [ %39, %22 ], [ %17, %19 ]
  %24 = phi i64 [ %40, %22 ], [ 0, %19 ]
  %25 = shl i64 %24, 2
  %26 = add i64 %25, %2
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 4
  %29 = xor i64 %28, -6884282663029611473
  %30 = add i64 %20, %25
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 4
  %33 = xor i64 %32, %23
  %34 = zext i64 %29 to i128
  %35 = zext i64 %33 to i128
  %36 = mul nuw i128 %35, %34
  %37 = lshr i128 %36, 64
  %38 = xor i128 %37, %36
  %39 = trunc i128 %38 to i64
  %40 = add nuw nsw i64 %24, 4
  %41 = icmp sgt i64 %24, %21
  br i1 %41, label %42, label %22
42:
  %43 = phi i64 [ %17, %4 ], [ %39, %22 ]
  %44 = phi i64 [ 0, %4 ], [ %40, %22 ]
  %45 = icmp slt i64 %44, %14
  br i1 %45, label %46, label %62
46:
  %47 = phi i64 [ %59, %46 ], [ %43, %42 ]
  %48 = phi i64 [ %60, %46 ], [ %44, %42 ]
  %49 = shl i64 %48, 2
  %50 = add i64 %49, %2
  %51 = inttoptr i64 %50 to ptr
  %52 = load i32, ptr %51, align 4
  %53 = zext i32 %52 to i64
  %54 = xor i64 %47, %53
  %55 = zext i64 %54 to i128
  %56 = mul nuw i128 %55, 15485907386658061715
  %57 = lshr i128 %56, 64
  %58 = xor i128 %57, %56
  %59 = trunc i128 %58 to i64
  %60 = add nuw nsw i64 %48, 1
  %61 = icmp eq i64 %60, %14
  br i1 %61, label %62, label %46
62:
  %63 = phi i64 [ %43, %42 ], [ %59, %46 ]
  %64 = zext i64 %63 to i128
  %65 = mul nuw i128 %64, 15485907386658061715
  %66 = lshr i128 %65, 64
  %67 = xor i128 %66, %65
  %68 = trunc i128 %67 to i64
  %69 = and i64 %68, 4294967295
  %70 = add i64 %9, 120
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = lshr i64 %69, 24
  %74 = shl nuw nsw i64 %73, 3
  %75 = add i64 %74, %72
  %76 = inttoptr i64 %75 to ptr
  %77 = load atomic i64, ptr %76 acquire, align 8
  %78 = add i64 %9, 80
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = or disjoint i64 %74, 2048
  %82 = add nsw i64 %77, -8
  %83 = shl i64 %81, %82
  %84 = add nsw i64 %83, %80
  %85 = shl nsw i64 -1, %82
  %86 = xor i64 %85, -1
  %87 = and i64 %69, %86
  %88 = shl nuw nsw i64 %87, 3
  %89 = add i64 %84, %88
  %90 = inttoptr i64 %89 to ptr
  %91 = load atomic i64, ptr %90 acquire, align 8
  %92 = icmp eq i64 %91, 0
  br i1 %92, label %93, label %360
93:
  store i64 0, ptr %5, align 8
  store i64 0, ptr %6, align 8
  %94 = add i64 %1, 40
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = icmp eq i64 %96, 0
  br i1 %97, label %98, label %356
98:
  %99 = load i64, ptr %8, align 8
  %100 = and i64 %13, -4
  %101 = add nsw i64 %100, 7
  %102 = and i64 %101, -8
  %103 = add nsw i64 %102, 8
  %104 = add i64 %99, 416
  %105 = inttoptr i64 %104 to ptr
  %106 = load i64, ptr %105, align 8
  %107 = icmp eq i64 %106, 0
  br i1 %107, label %266, label %108
108:
  %109 = add i64 %99, 96
  %110 = inttoptr i64 %109 to ptr
  %111 = load i64, ptr %110, align 8
  %112 = shl nuw nsw i64 %73, 7
  %113 = or disjoint i64 %112, 8
  %114 = add i64 %113, %111
  %115 = add i64 %99, 104
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = inttoptr i64 %117 to ptr
  %119 = tail call i64 %118(i64 %114)
  %120 = add i64 %99, 120
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = add i64 %122, %74
  %124 = inttoptr i64 %123 to ptr
  %125 = load atomic i64, ptr %124 acquire, align 8
  %126 = add i64 %99, 80
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = add nsw i64 %125, -8
  %130 = shl i64 %81, %129
  %131 = add nsw i64 %130, %128
  %132 = shl nsw i64 -1, %129
  %133 = xor i64 %132, -1
  %134 = and i64 %69, %133
  %135 = shl nuw nsw i64 %134, 3
  %136 = add i64 %135, %131
  %137 = inttoptr i64 %136 to ptr
  %138 = load atomic i64, ptr %137 acquire, align 8
  %139 = icmp eq i64 %138, 0
  br i1 %139, label %140, label %299
140:
  %141 = load i64, ptr %8, align 8
  %142 = icmp slt i64 %14, 1
  br i1 %142, label %143, label %240
143:
  %144 = phi i64 [ %3, %140 ], [ %252, %240 ]
  %145 = add i64 %1, 352
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = icmp eq i64 %3, 0
  %149 = select i1 %148, i64 0, i64 8
  %150 = and i64 %147, 8
  %151 = xor i64 %150, %149
  %152 = add nsw i64 %151, %147
  %153 = add nsw i64 %152, %103
  %154 = add i64 %1, 360
  %155 = inttoptr i64 %154 to ptr
  %156 = load i64, ptr %155, align 8
  %157 = icmp sgt i64 %153, %156
  br i1 %157, label %166, label %158
158:
  %159 = add i64 %1, 368
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = add i64 %141, 128
  %163 = inttoptr i64 %162 to ptr
  %164 = load i64, ptr %163, align 8
  %165 = icmp eq i64 %161, %164
  br label %166
166:
  %167 = phi i1 [ %165, %158 ], [ false, %143 ]
  %168 = icmp sgt i64 %102, 1023
  br i1 %168, label %173, label %169
169:
  %170 = shl nsw i64 %144, 1
  %171 = icmp sgt i64 %170, %152
  %172 = select i1 %167, i1 %171, i1 false
  br i1 %172, label %173, label %202
173:
  %174 = add nsw i64 %102, 16
  %175 = add i64 %141, 512
  %176 = inttoptr i64 %175 to ptr
  %177 = load atomic i64, ptr %176 acquire, align 8
  %178 = add nsw i64 %177, %174
  %179 = add i64 %141, 88
  %180 = inttoptr i64 %179 to ptr
  %181 = load atomic i64, ptr %180 acquire, align 8
  %182 = shl i64 8, %181
  %183 = add nsw i64 %178, %182
  %184 = add i64 %141, 136
  %185 = inttoptr i64 %184 to ptr
  %186 = load i64, ptr %185, align 8
  %187 = icmp sgt i64 %183, %186
  br i1 %187, label %259, label %188
188:
  %189 = atomicrmw add ptr %176, i64 %174 acq_rel, align 8
  %190 = freeze i64 %189
  %191 = add nsw i64 %190, %174
  %192 = load atomic i64, ptr %180 acquire, align 8
  %193 = shl i64 8, %192
  %194 = add nsw i64 %191, %193
  %195 = load i64, ptr %185, align 8
  %196 = icmp sgt i64 %194, %195
  br i1 %196, label %259, label %197
197:
  %198 = icmp eq i64 %190, 0
  %199 = and i64 %190, 8
  %200 = xor i64 %199, %149
  %201 = add nsw i64 %200, %190
  br i1 %198, label %259, label %254
202:
  br i1 %167, label %237, label %203
203:
  %204 = add i64 %141, 512
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = add nsw i64 %206, 4096
  %208 = add i64 %141, 88
  %209 = inttoptr i64 %208 to ptr
  %210 = load atomic i64, ptr %209 acquire, align 8
  %211 = shl i64 8, %210
  %212 = add nsw i64 %207, %211
  %213 = add i64 %141, 136
  %214 = inttoptr i64 %213 to ptr
  %215 = load i64, ptr %214, align 8
  %216 = icmp sgt i64 %212, %215
  br i1 %216, label %259, label %217
217:
  %218 = atomicrmw add ptr %205, i64 4096 acq_rel, align 8
  %219 = add nsw i64 %218, 4096
  %220 = load atomic i64, ptr %209 acquire, align 8
  %221 = shl i64 8, %220
  %222 = add nsw i64 %221, %219
  %223 = load i64, ptr %214, align 8
  %224 = icmp sgt i64 %222, %223
  %225 = icmp eq i64 %218, 0
  %226 = or i1 %225, %224
  br i1 %226, label %259, label %227
227:
  %228 = and i64 %218, 8
  %229 = xor i64 %228, %149
  %230 = add nsw i64 %229, %218
  store i64 %219, ptr %155, align 8
  %231 = add i64 %141, 128
  %232 = inttoptr i64 %231 to ptr
  %233 = load i64, ptr %232, align 8
  %234 = add i64 %1, 368
  %235 = inttoptr i64 %234 to ptr
  store i64 %233, ptr %235, align 8
  %236 = add nsw i64 %230, %103
  br label %237
237:
  %238 = phi i64 [ %236, %227 ], [ %153, %202 ]
  %239 = phi i64 [ %230, %227 ], [ %152, %202 ]
  store i64 %238, ptr %146, align 8
  br label %254
240:
  %241 = phi i64 [ %252, %240 ], [ %3, %140 ]
  %242 = phi i64 [ %243, %240 ], [ 0, %140 ]
  %243 = add nuw nsw i64 %242, 1
  %244 = shl i64 %242, 2
  %245 = add i64 %244, %2
  %246 = inttoptr i64 %245 to ptr
  %247 = load i32, ptr %246, align 4
  %248 = zext i32 %247 to i64
  %249 = and i64 %248, 3
  %250 = icmp eq i64 %249, 0
  %251 = select i1 %250, i64 %248, i64 0
  %252 = tail call i64 @llvm.smax.i64(i64 %251, i64 %241)
  %253 = icmp eq i64 %14, %243
  br i1 %253, label %143, label %240
254:
  %255 = phi i64 [ %201, %197 ], [ %239, %237 ]
  %256 = icmp eq i64 %255, 0
  br i1 %256, label %259, label %257
257:
  store i64 0, ptr %5, align 8
  call fastcc void @12(ptr %5, i64 %99, i64 %255, i64 %2, i64 %14, i64 %3, i64 %69)
  %258 = load i64, ptr %5, align 8
  br label %259
259:
  %260 = phi i64 [ %258, %257 ], [ 0, %254 ], [ 0, %188 ], [ %305, %354 ], [ 0, %217 ], [ 0, %197 ], [ 0, %173 ], [ 0, %203 ]
  %261 = add i64 %99, 112
  %262 = inttoptr i64 %261 to ptr
  %263 = load i64, ptr %262, align 8
  %264 = inttoptr i64 %263 to ptr
  %265 = tail call i64 %264(i64 %114)
  br label %287
266:
  %267 = add i64 %99, 512
  %268 = inttoptr i64 %267 to ptr
  %269 = load i64, ptr %268, align 8
  %270 = icmp eq i64 %3, 0
  %271 = select i1 %270, i64 0, i64 8
  %272 = and i64 %269, 8
  %273 = xor i64 %272, %271
  %274 = add nsw i64 %273, %269
  %275 = add nsw i64 %274, %103
  %276 = add i64 %99, 88
  %277 = inttoptr i64 %276 to ptr
  %278 = load atomic i64, ptr %277 acquire, align 8
  %279 = shl i64 8, %278
  %280 = add nsw i64 %275, %279
  %281 = add i64 %99, 136
  %282 = inttoptr i64 %281 to ptr
  %283 = load i64, ptr %282, align 8
  %284 = icmp sgt i64 %280, %283
  br i1 %284, label %290, label %285
285:
  store i64 0, ptr %6, align 8
  call fastcc void @12(ptr %6, i64 %99, i64 %274, i64 %2, i64 %14, i64 %3, i64 %69)
  %286 = load i64, ptr %6, align 8
  store atomic i64 %275, ptr %268 release, align 8
  br label %287
287:
  %288 = phi i64 [ %260, %259 ], [ %286, %285 ]
  %289 = icmp eq i64 %288, 0
  br i1 %289, label %290, label %356
290:
  %291 = add i64 %99, 144
  %292 = inttoptr i64 %291 to ptr
  store i64 1, ptr %292, align 8
  %293 = add i64 %99, 64
  %294 = inttoptr i64 %293 to ptr
  store i64 1, ptr %294, align 8
  %295 = add i64 %99, 72
  %296 = inttoptr i64 %295 to ptr
  %297 = load i64, ptr %296, align 8
  %298 = inttoptr i64 %297 to ptr
  store i64 1, ptr %298, align 8
  store i64 2, ptr %95, align 8
  br label %356
299:
  %300 = phi i64 [ %352, %346 ], [ %138, %108 ]
  %301 = phi i64 [ %348, %346 ], [ %134, %108 ]
  %302 = lshr i64 %300, 32
  %303 = icmp eq i64 %302, %69
  br i1 %303, label %304, label %346
304:
  %305 = and i64 %300, 4294967295
  %306 = shl nuw nsw i64 %305, 1
  %307 = add nsw i64 %306, %99
  %308 = inttoptr i64 %307 to ptr
  %309 = load i32, ptr %308, align 4
  %310 = lshr i32 %309, 1
  %311 = zext nneg i32 %310 to i64
  %312 = icmp eq i64 %14, %311
  br i1 %312, label %313, label %346
313:
  %314 = and i64 %300, 7
  %315 = icmp eq i64 %314, 4
  br i1 %315, label %316, label %321
316:
  %317 = add i64 %307, 4
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  br label %321
321:
  %322 = phi i64 [ %320, %316 ], [ 0, %313 ]
  %323 = icmp eq i64 %322, %3
  br i1 %323, label %324, label %346
324:
  %325 = add nsw i64 %307, 8
  br label %326
326:
  %327 = phi i64 [ 0, %324 ], [ %344, %343 ]
  %328 = shl nsw i64 %327, 2
  %329 = add nsw i64 %325, %328
  %330 = add nsw i64 %328, %2
  %331 = inttoptr i64 %329 to ptr
  %332 = load <8 x i32>, ptr %331, align 4
  %333 = inttoptr i64 %330 to ptr
  %334 = load <8 x i32>, ptr %333, align 4
  %335 = icmp ne <8 x i32> %332, %334
  %336 = bitcast <8 x i1> %335 to i8
  %337 = icmp eq i8 %336, 0
  br i1 %337, label %343, label %338
338:
  %339 = tail call i8 @llvm.cttz.i8(i8 %336, i1 true)
  %340 = zext nneg i8 %339 to i64
  %341 = or disjoint i64 %327, %340
  %342 = icmp slt i64 %341, %14
  br i1 %342, label %346, label %354
343:
  %344 = add nuw nsw i64 %327, 8
  %345 = icmp slt i64 %344, %14
  br i1 %345, label %326, label %354
346:
  %347 = add nuw nsw i64 %301, 1
  %348 = and i64 %347, %133
  %349 = shl i64 %348, 3
  %350 = add i64 %349, %131
  %351 = inttoptr i64 %350 to ptr
  %352 = load atomic i64, ptr %351 acquire, align 8
  %353 = icmp eq i64 %352, 0
  br i1 %353, label %140, label %299
354:
  %355 = icmp eq i64 %305, 0
  br i1 %355, label %140, label %259
356:
  %357 = phi i64 [ 0, %93 ], [ 0, %290 ], [ %288, %287 ]
  br label %358
358:
  %359 = phi i64 [ %366, %415 ], [ %357, %356 ]
  store i64 %359, ptr %0, align 8
  ret void
360:
  %361 = phi i64 [ %413, %407 ], [ %91, %62 ]
  %362 = phi i64 [ %409, %407 ], [ %87, %62 ]
  %363 = lshr i64 %361, 32
  %364 = icmp eq i64 %363, %69
  br i1 %364, label %365, label %407
365:
  %366 = and i64 %361, 4294967295
  %367 = shl nuw nsw i64 %366, 1
  %368 = add nsw i64 %367, %9
  %369 = inttoptr i64 %368 to ptr
  %370 = load i32, ptr %369, align 4
  %371 = lshr i32 %370, 1
  %372 = zext nneg i32 %371 to i64
  %373 = icmp eq i64 %14, %372
  br i1 %373, label %374, label %407
374:
  %375 = and i64 %361, 7
  %376 = icmp eq i64 %375, 4
  br i1 %376, label %377, label %382
377:
  %378 = add i64 %368, 4
  %379 = inttoptr i64 %378 to ptr
  %380 = load i32, ptr %379, align 4
  %381 = zext i32 %380 to i64
  br label %382
382:
  %383 = phi i64 [ %381, %377 ], [ 0, %374 ]
  %384 = icmp eq i64 %383, %3
  br i1 %384, label %385, label %407
385:
  %386 = add nsw i64 %368, 8
  br label %387
387:
  %388 = phi i64 [ 0, %385 ], [ %405, %404 ]
  %389 = shl nsw i64 %388, 2
  %390 = add nsw i64 %386, %389
  %391 = add nsw i64 %389, %2
  %392 = inttoptr i64 %390 to ptr
  %393 = load <8 x i32>, ptr %392, align 4
  %394 = inttoptr i64 %391 to ptr
  %395 = load <8 x i32>, ptr %394, align 4
  %396 = icmp ne <8 x i32> %393, %395
  %397 = bitcast <8 x i1> %396 to i8
  %398 = icmp eq i8 %397, 0
  br i1 %398, label %404, label %399
399:
  %400 = tail call i8 @llvm.cttz.i8(i8 %397, i1 true)
  %401 = zext nneg i8 %400 to i64
  %402 = or disjoint i64 %388, %401
  %403 = icmp slt i64 %402, %14
  br i1 %403, label %407, label %415
404:
  %405 = add nuw nsw i64 %388, 8
  %406 = icmp slt i64 %405, %14
  br i1 %406, label %387, label %415
407:
  %408 = add nuw nsw i64 %362, 1
  %409 = and i64 %408, %86
  %410 = shl i64 %409, 3
  %411 = add i64 %84, %410
  %412 = inttoptr i64 %411 to ptr
  %413 = load atomic i64, ptr %412 acquire, align 8
  %414 = icmp eq i64 %413, 0
  br i1 %414, label %93, label %360
415:
  %416 = icmp eq i64 %366, 0
  br i1 %416, label %93, label %358
}
define internal fastcc void @12(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %2, %1
  %9 = icmp eq i64 %5, 0
  br i1 %9, label %17, label %10
10:
  %11 = shl nsw i64 %5, 1
  %12 = add nsw i64 %11, %1
  %13 = inttoptr i64 %12 to ptr
  %14 = load i32, ptr %13, align 4
  %15 = and i32 %14, 1
  %16 = zext nneg i32 %15 to i64
  br label %72
17:
  %18 = icmp slt i64 %4, 1
  br i1 %18, label %19, label %46
19:
  %20 = icmp eq i64 %4, 0
  br i1 %20, label %21, label %25
21:
  %22 = inttoptr i64 %8 to ptr
  store i32 1, ptr %22, align 4
  %23 = add i64 %8, 4
  %24 = inttoptr i64 %23 to ptr
  store i32 14, ptr %24, align 4
  br label %85
25:
  %26 = phi i64 [ 14, %19 ], [ %70, %46 ]
  %27 = inttoptr i64 %3 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = icmp eq i32 %28, 3
  br i1 %29, label %30, label %41
30:
  %31 = shl nsw i64 %4, 2
  %32 = add i64 %3, -4
  %33 = add i64 %32, %31
  %34 = inttoptr i64 %33 to ptr
  %35 = load i32, ptr %34, align 4
  %36 = zext i32 %35 to i64
  %37 = shl nsw i64 %4, 1
  %38 = and i64 %37, 4294967294
  %39 = or disjoint i64 %38, 1
  %40 = icmp eq i64 %39, %36
  br label %41
41:
  %42 = phi i1 [ %40, %30 ], [ false, %25 ]
  %43 = icmp eq i64 %26, 1
  %44 = select i1 %42, i1 %43, i1 false
  %45 = zext i1 %44 to i64
  br label %72
46:
  %47 = phi i64 [ %70, %46 ], [ 14, %17 ]
  %48 = phi i64 [ %49, %46 ], [ 0, %17 ]
  %49 = add nuw nsw i64 %48, 1
  %50 = shl i64 %48, 2
  %51 = add i64 %50, %3
  %52 = inttoptr i64 %51 to ptr
  %53 = load i32, ptr %52, align 4
  %54 = zext i32 %53 to i64
  %55 = and i64 %54, 1
  %56 = icmp ne i64 %55, 0
  %57 = and i64 %54, 255
  %58 = icmp eq i64 %57, 10
  %59 = or i1 %56, %58
  %60 = and i64 %54, 2
  %61 = icmp eq i64 %60, 0
  %62 = select i1 %61, i64 4, i64 255
  %63 = and i64 %62, %54
  %64 = select i1 %59, i64 1, i64 %63
  %65 = icmp eq i64 %64, %47
  %66 = icmp eq i64 %64, 14
  %67 = or i1 %65, %66
  %68 = icmp eq i64 %47, 14
  %69 = select i1 %68, i64 %64, i64 255
  %70 = select i1 %67, i64 %47, i64 %69
  %71 = icmp eq i64 %4, %49
  br i1 %71, label %25, label %46
72:
  %73 = phi i64 [ %16, %10 ], [ %45, %41 ]
  %74 = phi i64 [ %5, %10 ], [ %26, %41 ]
  %75 = shl nsw i64 %4, 1
  %76 = or i64 %73, %75
  %77 = trunc i64 %76 to i32
  %78 = inttoptr i64 %8 to ptr
  store i32 %77, ptr %78, align 4
  %79 = trunc i64 %74 to i32
  %80 = add i64 %8, 4
  %81 = inttoptr i64 %80 to ptr
  store i32 %79, ptr %81, align 4
  %82 = icmp slt i64 %4, 1
  br i1 %82, label %85, label %83
83:
  %84 = add nsw i64 %8, 8
  br label %244
85:
  %86 = add nsw i64 %8, 256
  %87 = inttoptr i64 %86 to ptr
  tail call void @llvm.prefetch.p0(ptr %87, i32 0, i32 3, i32 1)
  %88 = ashr i64 %2, 1
  %89 = lshr i64 %6, 24
  %90 = add i64 %1, 120
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl nuw nsw i64 %89, 3
  %94 = add i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add i64 %1, 96
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 8
  %100 = shl nuw nsw i64 %89, 7
  %101 = add nsw i64 %99, %100
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = add nsw i64 %103, 1
  %105 = shl nsw i64 %104, 1
  %106 = add nsw i64 %96, -8
  %107 = shl nuw i64 1, %106
  %108 = icmp sgt i64 %105, %107
  br i1 %108, label %113, label %109
109:
  %110 = add i64 %1, 80
  %111 = inttoptr i64 %110 to ptr
  %112 = or disjoint i64 %93, 2048
  br label %209
113:
  %114 = shl i64 16, %96
  %115 = add i64 %1, 136
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = icmp sgt i64 %114, %117
  br i1 %118, label %254, label %119
119:
  %120 = add i64 %1, 80
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = or disjoint i64 %93, 2048
  %124 = shl i64 %123, %106
  %125 = add nsw i64 %122, %124
  %126 = icmp eq i64 %106, 63
  %127 = select i1 %126, i64 0, i64 %107
  %128 = icmp sgt i64 %127, 0
  br i1 %128, label %129, label %150
129:
  %130 = add nsw i64 %96, -7
  %131 = shl i64 %123, %130
  %132 = shl nsw i64 -1, %130
  %133 = xor i64 %132, -1
  br label %173
134:
  %135 = load i64, ptr %121, align 8
  %136 = add nsw i64 %135, %131
  %137 = lshr i64 %179, 32
  %138 = and i64 %137, %133
  %139 = shl nuw nsw i64 %138, 3
  %140 = add i64 %136, %139
  %141 = inttoptr i64 %140 to ptr
  %142 = load i64, ptr %141, align 8
  %143 = icmp eq i64 %142, 0
  br i1 %143, label %190, label %181
144:
  %145 = icmp eq i64 %175, %127
  br i1 %145, label %146, label %173
146:
  %147 = load i64, ptr %91, align 8
  %148 = add i64 %147, %93
  %149 = inttoptr i64 %148 to ptr
  br label %150
150:
  %151 = phi ptr [ %149, %146 ], [ %95, %119 ]
  %152 = atomicrmw add ptr %151, i64 1 acq_rel, align 8
  %153 = add nsw i64 %96, 1
  br label %192
154:
  %155 = add i64 %1, 88
  %156 = inttoptr i64 %155 to ptr
  store atomic i64 %207, ptr %156 release, align 8
  %157 = icmp sgt i64 %202, %96
  %158 = icmp sgt i64 %96, 12
  %159 = and i1 %158, %157
  br i1 %159, label %160, label %209
160:
  %161 = load i64, ptr %121, align 8
  %162 = shl i64 2048, %106
  %163 = add nsw i64 %161, %162
  %164 = add i64 %1, 152
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = shl i64 8, %96
  %168 = add i64 %1, 160
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = inttoptr i64 %166 to ptr
  %172 = tail call i64 %171(i64 %163, i64 %167, i64 %170)
  br label %209
173:
  %174 = phi i64 [ 0, %129 ], [ %175, %144 ]
  %175 = add nuw nsw i64 %174, 1
  %176 = shl i64 %174, 3
  %177 = add i64 %125, %176
  %178 = inttoptr i64 %177 to ptr
  %179 = load i64, ptr %178, align 8
  %180 = icmp eq i64 %179, 0
  br i1 %180, label %144, label %134
181:
  %182 = phi i64 [ %184, %181 ], [ %138, %134 ]
  %183 = add nuw nsw i64 %182, 1
  %184 = and i64 %183, %133
  %185 = shl i64 %184, 3
  %186 = add i64 %185, %136
  %187 = inttoptr i64 %186 to ptr
  %188 = load i64, ptr %187, align 8
  %189 = icmp eq i64 %188, 0
  br i1 %189, label %190, label %181
190:
  %191 = phi ptr [ %141, %134 ], [ %187, %181 ]
  store atomic i64 %179, ptr %191 release, align 8
  br label %144
192:
  %193 = phi i64 [ %153, %150 ], [ %207, %192 ]
  %194 = phi i64 [ %153, %150 ], [ %202, %192 ]
  %195 = phi i64 [ 0, %150 ], [ %196, %192 ]
  %196 = add nuw nsw i64 %195, 1
  %197 = shl i64 %195, 3
  %198 = load i64, ptr %91, align 8
  %199 = add i64 %198, %197
  %200 = inttoptr i64 %199 to ptr
  %201 = load atomic i64, ptr %200 acquire, align 8
  %202 = tail call i64 @llvm.smin.i64(i64 %201, i64 %194)
  %203 = load i64, ptr %91, align 8
  %204 = add i64 %203, %197
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = tail call i64 @llvm.smax.i64(i64 %206, i64 %193)
  %208 = icmp eq i64 %196, 256
  br i1 %208, label %154, label %192
209:
  %210 = phi i64 [ %112, %109 ], [ %123, %154 ], [ %123, %160 ]
  %211 = phi ptr [ %111, %109 ], [ %121, %154 ], [ %121, %160 ]
  %212 = phi i64 [ %96, %109 ], [ %153, %154 ], [ %153, %160 ]
  %213 = load i64, ptr %98, align 8
  %214 = add nsw i64 %213, %100
  %215 = inttoptr i64 %214 to ptr
  store i64 %104, ptr %215, align 8
  %216 = load i64, ptr %211, align 8
  %217 = add nsw i64 %212, -8
  %218 = shl i64 %210, %217
  %219 = add nsw i64 %216, %218
  %220 = shl nuw i64 %6, 32
  %221 = or i64 %220, %88
  %222 = shl nsw i64 -1, %217
  %223 = xor i64 %222, -1
  %224 = lshr i64 %221, 32
  %225 = and i64 %224, %223
  %226 = shl nuw nsw i64 %225, 3
  %227 = add i64 %219, %226
  %228 = inttoptr i64 %227 to ptr
  %229 = load i64, ptr %228, align 8
  %230 = icmp eq i64 %229, 0
  br i1 %230, label %240, label %231
231:
  %232 = phi i64 [ %234, %231 ], [ %225, %209 ]
  %233 = add nuw nsw i64 %232, 1
  %234 = and i64 %233, %223
  %235 = shl i64 %234, 3
  %236 = add i64 %235, %219
  %237 = inttoptr i64 %236 to ptr
  %238 = load i64, ptr %237, align 8
  %239 = icmp eq i64 %238, 0
  br i1 %239, label %240, label %231
240:
  %241 = phi ptr [ %228, %209 ], [ %237, %231 ]
  store atomic i64 %221, ptr %241 release, align 8
  br label %242
242:
  %243 = phi i64 [ %88, %240 ], [ 0, %254 ], [ 0, %258 ]
  store i64 %243, ptr %0, align 8
  ret void
244:
  %245 = phi i64 [ 0, %83 ], [ %246, %244 ]
  %246 = add nuw nsw i64 %245, 1
  %247 = shl i64 %245, 2
  %248 = add i64 %247, %3
  %249 = inttoptr i64 %248 to ptr
  %250 = load i32, ptr %249, align 4
  %251 = add i64 %84, %247
  %252 = inttoptr i64 %251 to ptr
  store i32 %250, ptr %252, align 4
  %253 = icmp eq i64 %246, %4
  br i1 %253, label %85, label %244
254:
  %255 = icmp sgt i64 %4, -2
  br i1 %255, label %256, label %242
256:
  %257 = add nsw i64 %4, 2
  br label %258
258:
  %259 = phi i64 [ %261, %258 ], [ %257, %256 ]
  %260 = phi i64 [ %262, %258 ], [ 0, %256 ]
  %261 = add nsw i64 %259, -1
  %262 = add nuw nsw i64 %260, 1
  %263 = shl i64 %260, 2
  %264 = add i64 %263, %8
  %265 = inttoptr i64 %264 to ptr
  store i32 0, ptr %265, align 4
  %266 = icmp samesign ugt i64 %259, 1
  br i1 %266, label %258, label %242
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @hash_value(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca i64, align 8
  %5 = alloca ptr, align 8
  %6 = alloca ptr, align 8
  %7 = add i64 %0, 48
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  store i64 0, ptr %4, align 8
  call fastcc void @10(ptr %4, i64 %0, i64 %1)
  %10 = load i64, ptr %4, align 8
  %11 = call fastcc i32 @8(ptr %5, ptr %6, i64 %0, i64 %10, i64 0)
  %12 = icmp eq i32 %11, 0
  br i1 %12, label %51, label %79
13:
  %14 = icmp eq i64 %63, %54
  br i1 %14, label %23, label %60
15:
  %16 = load i64, ptr %59, align 8
  %17 = or i64 %16, 1
  store i64 %17, ptr %59, align 8
  %18 = load i32, ptr %66, align 4
  br label %19
19:
  %20 = phi i32 [ %18, %15 ], [ %67, %60 ]
  %21 = zext i32 %20 to i64
  %22 = xor i64 %61, %21
  br label %69
23:
  %24 = and i64 %77, 2147483647
  %25 = xor i64 %24, 2147483647
  store i64 %9, ptr %8, align 8
  %26 = icmp samesign ult i64 %25, 1073741824
  br i1 %26, label %27, label %31
27:
  %28 = phi i64 [ 0, %56 ], [ %25, %23 ]
  %29 = shl nuw nsw i64 %28, 1
  %30 = or disjoint i64 %29, 1
  br label %79
31:
  %32 = trunc nuw nsw i64 %25 to i32
  %33 = inttoptr i64 %9 to ptr
  store i32 %32, ptr %33, align 4
  store i64 %9, ptr %8, align 8
  %34 = load i64, ptr %59, align 8
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %36, label %79
36:
  %37 = add i64 %0, 32
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = add i64 %39, 200
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @7(ptr %3, i64 %42, i64 %9, i64 1)
  %43 = load i64, ptr %3, align 8
  %44 = icmp sgt i64 %43, -1
  br i1 %44, label %45, label %48
45:
  %46 = shl i64 %43, 8
  %47 = or disjoint i64 %46, 10
  br label %79
48:
  %49 = load i64, ptr %59, align 8
  %50 = or i64 %49, 1
  store i64 %50, ptr %59, align 8
  br label %79
51:
  %52 = load i64, ptr %8, align 8
  %53 = sub nsw i64 %52, %9
  %54 = ashr i64 %53, 2
  %55 = icmp slt i64 %54, 1
  br i1 %55, label %56, label %57
56:
  store i64 %9, ptr %8, align 8
  br label %27
57:
  %58 = add i64 %0, 40
  %59 = inttoptr i64 %58 to ptr
  br label %60
60:
  %61 = phi i64 [ 4294967295, %57 ], [ %77, %13 ]
  %62 = phi i64 [ 0, %57 ], [ %63, %13 ]
  %63 = add nuw nsw i64 %62, 1
  %64 = shl i64 %62, 2
  %65 = add i64 %64, %9
  %66 = inttoptr i64 %65 to ptr
  %67 = load i32, ptr %66, align 4
  %68 = icmp ugt i32 %67, 127
  br i1 %68, label %15, label %19
69:
  %70 = phi i64 [ %22, %19 ], [ %77, %69 ]
  %71 = phi i64 [ 8, %19 ], [ %72, %69 ]
  %72 = add nsw i64 %71, -1
  %73 = lshr i64 %70, 1
  %74 = and i64 %70, 1
  %75 = icmp eq i64 %74, 0
  %76 = select i1 %75, i64 0, i64 3988292384
  %77 = xor i64 %76, %73
  %78 = icmp samesign ugt i64 %71, 1
  br i1 %78, label %69, label %13
79:
  %80 = phi i64 [ undef, %2 ], [ %30, %27 ], [ 0, %31 ], [ %47, %45 ], [ 0, %48 ]
  ret i64 %80
}
define i64 @push_code_points(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 48
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = and i64 %1, 255
  %7 = icmp eq i64 %6, 6
  br i1 %7, label %8, label %29
8:
  %9 = add i64 %0, 32
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %11, 208
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = ashr i64 %1, 8
  %16 = xor i64 %15, -1
  %17 = shl nsw i64 %16, 3
  %18 = add i64 %14, %17
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = add nsw i64 %20, 40
  %22 = add i64 %20, 36
  %23 = inttoptr i64 %22 to ptr
  %24 = load i32, ptr %23, align 4
  %25 = zext nneg i32 %24 to i64
  %26 = icmp ult i32 %24, 16777217
  br i1 %26, label %27, label %29
27:
  %28 = icmp eq i32 %24, 0
  br i1 %28, label %47, label %34
29:
  %30 = add i64 %0, 40
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = or i64 %32, 1
  store i64 %33, ptr %31, align 8
  br label %47
34:
  %35 = phi i64 [ %45, %34 ], [ %5, %27 ]
  %36 = phi i64 [ %37, %34 ], [ 0, %27 ]
  %37 = add nuw nsw i64 %36, 1
  %38 = shl i64 %36, 2
  %39 = add i64 %21, %38
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = shl i32 %41, 1
  %43 = or disjoint i32 %42, 1
  %44 = inttoptr i64 %35 to ptr
  store i32 %43, ptr %44, align 4
  %45 = add nsw i64 %35, 4
  store i64 %45, ptr %4, align 8
  %46 = icmp eq i64 %37, %25
  br i1 %46, label %47, label %34
47:
  ret i64 %5
}
define i64 @join_code_points(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = add i64 %0, 48
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %0, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = icmp eq i64 %9, 0
  %11 = add i64 %0, 32
  %12 = inttoptr i64 %11 to ptr
  br i1 %10, label %13, label %24
13:
  %14 = load i64, ptr %12, align 8
  %15 = shl nsw i64 %1, 1
  %16 = add nsw i64 %14, %15
  %17 = inttoptr i64 %16 to ptr
  %18 = load i32, ptr %17, align 4
  %19 = lshr i32 %18, 1
  %20 = zext nneg i32 %19 to i64
  %21 = icmp eq i32 %19, 0
  br i1 %21, label %24, label %22
22:
  %23 = add i64 %15, 8
  br label %52
24:
  %25 = phi i64 [ %6, %13 ], [ %6, %2 ], [ %64, %52 ]
  %26 = load i64, ptr %12, align 8
  %27 = add i64 %26, 192
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %31, label %33
31:
  store i64 1, ptr %28, align 8
  %32 = load i64, ptr %5, align 8
  br label %33
33:
  %34 = phi i64 [ %32, %31 ], [ %25, %24 ]
  store i64 %6, ptr %5, align 8
  %35 = load i64, ptr %8, align 8
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %37, label %66
37:
  %38 = sub nsw i64 %34, %6
  %39 = ashr i64 %38, 2
  %40 = load i64, ptr %12, align 8
  %41 = add i64 %40, 208
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @7(ptr %3, i64 %43, i64 %6, i64 %39)
  %44 = load i64, ptr %3, align 8
  %45 = icmp sgt i64 %44, -1
  br i1 %45, label %46, label %49
46:
  %47 = shl i64 %44, 8
  %48 = or disjoint i64 %47, 6
  br label %66
49:
  %50 = load i64, ptr %8, align 8
  %51 = or i64 %50, 1
  store i64 %51, ptr %8, align 8
  br label %66
52:
  %53 = phi i64 [ %6, %22 ], [ %64, %52 ]
  %54 = phi i64 [ 0, %22 ], [ %55, %52 ]
  %55 = add nuw nsw i64 %54, 1
  %56 = shl i64 %54, 2
  %57 = load i64, ptr %12, align 8
  %58 = add i64 %23, %56
  %59 = add i64 %58, %57
  %60 = inttoptr i64 %59 to ptr
  %61 = load i32, ptr %60, align 4
  %62 = lshr i32 %61, 1
  %63 = inttoptr i64 %53 to ptr
  store i32 %62, ptr %63, align 4
  %64 = add nsw i64 %53, 4
  store i64 %64, ptr %5, align 8
  %65 = icmp eq i64 %55, %20
  br i1 %65, label %24, label %52
66:
  %67 = phi i64 [ 0, %33 ], [ %48, %46 ], [ 0, %49 ]
  ret i64 %67
}
define i64 @to_json(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = call fastcc i32 @8(ptr %4, ptr %5, i64 %0, i64 %1, i64 1)
  %10 = icmp eq i32 %9, 0
  br i1 %10, label %46, label %62
11:
  %12 = load i64, ptr %53, align 8
  %13 = or i64 %12, 1
  store i64 %13, ptr %53, align 8
  br label %14
14:
  %15 = icmp eq i64 %56, %49
  br i1 %15, label %16, label %54
16:
  %17 = add i64 %0, 32
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = add i64 %19, 192
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %22, 0
  br i1 %23, label %24, label %25
24:
  store i64 1, ptr %21, align 8
  br label %25
25:
  %26 = load i64, ptr %7, align 8
  store i64 %8, ptr %7, align 8
  %27 = add i64 %0, 40
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %31, label %62
31:
  %32 = sub nsw i64 %26, %8
  %33 = ashr i64 %32, 2
  %34 = load i64, ptr %18, align 8
  %35 = add i64 %34, 208
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @7(ptr %3, i64 %37, i64 %8, i64 %33)
  %38 = load i64, ptr %3, align 8
  %39 = icmp sgt i64 %38, -1
  br i1 %39, label %40, label %43
40:
  %41 = shl i64 %38, 8
  %42 = or disjoint i64 %41, 6
  br label %62
43:
  %44 = load i64, ptr %28, align 8
  %45 = or i64 %44, 1
  store i64 %45, ptr %28, align 8
  br label %62
46:
  %47 = load i64, ptr %7, align 8
  %48 = sub nsw i64 %47, %8
  %49 = ashr i64 %48, 2
  %50 = icmp slt i64 %49, 1
  br i1 %50, label %16, label %51
51:
  %52 = add i64 %0, 40
  %53 = inttoptr i64 %52 to ptr
  br label %54
54:
  %55 = phi i64 [ 0, %51 ], [ %56, %14 ]
  %56 = add nuw nsw i64 %55, 1
  %57 = shl i64 %55, 2
  %58 = add i64 %57, %8
  %59 = inttoptr i64 %58 to ptr
  %60 = load i32, ptr %59, align 4
  %61 = icmp ult i32 %60, 32
  br i1 %61, label %11, label %14
62:
  %63 = phi i64 [ undef, %2 ], [ 0, %25 ], [ %42, %40 ], [ 0, %43 ]
  ret i64 %63
}
define i64 @write_lines(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = add i64 %0, 40
  %7 = inttoptr i64 %6 to ptr
  store i64 0, ptr %7, align 8
  %8 = add i64 %0, 112
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %0, 48
  %12 = inttoptr i64 %11 to ptr
  store i64 %10, ptr %12, align 8
  %13 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %14 = ptrtoint ptr %13 to i64
  %15 = add i64 %0, 32
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = add i64 %17, 168
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = sub nsw i64 %14, %20
  %22 = add i64 %0, 128
  %23 = inttoptr i64 %22 to ptr
  store i64 %21, ptr %23, align 8
  %24 = load i64, ptr %12, align 8
  %25 = icmp slt i64 %2, 1
  br i1 %25, label %26, label %32
26:
  %27 = phi i64 [ %24, %3 ], [ %45, %41 ]
  store i64 %24, ptr %12, align 8
  %28 = load i64, ptr %7, align 8
  %29 = icmp eq i64 %28, 0
  %30 = sub nsw i64 %27, %24
  %31 = select i1 %29, i64 %30, i64 0
  br label %47
32:
  %33 = phi i64 [ %42, %41 ], [ 0, %3 ]
  %34 = shl i64 %33, 2
  %35 = add i64 %34, %1
  %36 = inttoptr i64 %35 to ptr
  %37 = load i32, ptr %36, align 4
  %38 = zext i32 %37 to i64
  %39 = call fastcc i32 @8(ptr %4, ptr %5, i64 %0, i64 %38, i64 0)
  %40 = icmp eq i32 %39, 0
  br i1 %40, label %41, label %47
41:
  %42 = add nuw nsw i64 %33, 1
  %43 = load i64, ptr %12, align 8
  %44 = inttoptr i64 %43 to ptr
  store i32 10, ptr %44, align 4
  %45 = add nsw i64 %43, 4
  store i64 %45, ptr %12, align 8
  %46 = icmp eq i64 %2, %42
  br i1 %46, label %26, label %32
47:
  %48 = phi i64 [ %31, %26 ], [ undef, %32 ]
  ret i64 %48
}
define i64 @print_line(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = alloca ptr, align 8
  %6 = alloca ptr, align 8
  %7 = alloca ptr, align 8
  %8 = add i64 %0, 48
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = call fastcc i32 @8(ptr %4, ptr %5, i64 %0, i64 %1, i64 0)
  %12 = icmp eq i32 %11, 0
  br i1 %12, label %39, label %46
13:
  %14 = phi i64 [ %19, %13 ], [ %42, %41 ]
  %15 = phi i64 [ %20, %13 ], [ 8224, %41 ]
  %16 = trunc nuw nsw i64 %15 to i32
  %17 = and i32 %16, 255
  %18 = inttoptr i64 %14 to ptr
  store i32 %17, ptr %18, align 4
  %19 = add nsw i64 %14, 4
  store i64 %19, ptr %9, align 8
  %20 = lshr i64 %15, 8
  %21 = icmp eq i64 %20, 0
  br i1 %21, label %43, label %13
22:
  %23 = add i64 %0, 40
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, 0
  br i1 %26, label %27, label %37
27:
  %28 = add i64 %0, 32
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = add i64 %30, 216
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = load i64, ptr %9, align 8
  %35 = inttoptr i64 %33 to ptr
  %36 = tail call i64 %35(i64 %10, i64 %34)
  br label %37
37:
  store i64 %10, ptr %9, align 8
  %38 = select i1 %40, i64 258, i64 %2
  br label %46
39:
  %40 = icmp eq i64 %2, 0
  br i1 %40, label %22, label %41
41:
  %42 = load i64, ptr %9, align 8
  br label %13
43:
  %44 = call fastcc i32 @8(ptr %6, ptr %7, i64 %0, i64 %2, i64 0)
  %45 = icmp eq i32 %44, 0
  br i1 %45, label %22, label %46
46:
  %47 = phi i64 [ %38, %37 ], [ undef, %3 ], [ undef, %43 ]
  ret i64 %47
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.abs.i64(i64, i1 immarg)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
